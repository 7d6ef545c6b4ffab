module example.com/app/v2

go 1.27

require example.com/codec v1.2.3

replace example.com/codec => ../replaced
