# The image is the executable that you also hunt with, so both are one build:
#   CGO_ENABLED=0 GOOS=linux go build ./cmd/simfleet
#   docker build -f docs/fleet/Dockerfile -t simfleet .
FROM scratch
COPY simfleet /simfleet
USER 65534
ENTRYPOINT ["/simfleet"]
