# The image is the executable that you also hunt with, so both are one build:
#   CGO_ENABLED=0 GOOS=linux go build -C cmd/simfleet -o ../../simfleet .
#   docker build -f docs/fleet/Dockerfile -t simfleet .
# It has the public root certificates. For a private CA, mount its certificate and pass --tls-ca.
FROM alpine:3 AS certificates
RUN apk add --no-cache ca-certificates

FROM scratch
COPY --from=certificates /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY simfleet /simfleet
USER 65534
ENTRYPOINT ["/simfleet"]
