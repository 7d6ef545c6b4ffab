#!/bin/sh
# The courier keeps one SMTP connection for all mail and never drops it after an error; its library redials only after EOF or a timeout.
set -eu
version=v1.3.1
target=$PWD/kratos
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
cd "$source"
cp -r --no-preserve=mode "$(go env GOMODCACHE)/github.com/ory/kratos@$version/." .
file=courier/smtp_channel.go
sed -i '/SMTPChannel struct {/a connection mail.SendCloser
s/c.smtpClient.DialAndSend(/c.send(/' "$file"
grep -q 'c\.send(' "$file"
cat >> "$file" <<'END'

func (c *SMTPChannel) send(ctx context.Context, message *mail.Message) error {
	if c.connection == nil {
		connection, err := c.smtpClient.Dial(ctx)
		if err != nil {
			return err
		}
		c.connection = connection
	}
	return mail.Send(ctx, c.connection, message)
}
END
go mod edit -dropreplace github.com/ory/client-go
CGO_ENABLED=0 go build -mod=mod -trimpath -ldflags "-s -w -X github.com/ory/kratos/driver/config.Version=$version" -o "$target" .
