#!/bin/sh
# Edits a file of the image, and fills in the variables of the templates.
set -e
sed -i 's/^worker_processes .*/worker_processes 2;/' /etc/nginx/nginx.conf
for template in /etc/nginx/templates/*.template; do
	[ ! -e "$template" ] || envsubst '$UPSTREAM' <"$template" >"/etc/nginx/conf.d/$(basename "$template" .template)"
done
exec "$@"
