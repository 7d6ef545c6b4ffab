# Servers from the packages of Debian and conda-forge, laid out as their official images are. .ci/images builds each stage.
FROM localhost/debian:bookworm AS base
ENV DEBIAN_FRONTEND=noninteractive PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN printf 'APT::Install-Recommends "false";\nAPT::Get::Assume-Yes "true";\n' >/etc/apt/apt.conf.d/lean \
 && printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d \
 && apt-get update && apt-get install gosu tini && mkdir /docker-entrypoint-initdb.d

FROM base AS postgres
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
 && apt-get install postgresql-15 libnss-wrapper \
 && sed -i "s/^#listen_addresses.*/listen_addresses = '*'/" /usr/share/postgresql/15/postgresql.conf.sample \
 && install -d -o postgres -g postgres -m 1777 /var/lib/postgresql/data
ENV PATH=$PATH:/usr/lib/postgresql/15/bin PGDATA=/var/lib/postgresql/data PG_MAJOR=15 LANG=C.UTF-8
VOLUME /var/lib/postgresql/data
STOPSIGNAL SIGINT
COPY postgres.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]

FROM base AS redis
RUN apt-get install redis-server && install -d -o redis -g redis /data
VOLUME /data
WORKDIR /data
COPY redis.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]

FROM base AS mariadb
RUN apt-get install mariadb-server && rm -rf /var/lib/mysql && install -d -o mysql -g mysql /var/lib/mysql /run/mysqld \
 && sed -i '/^bind-address/d' /etc/mysql/mariadb.conf.d/50-server.cnf \
 && printf '[mariadb]\nskip-name-resolve\n' >/etc/mysql/mariadb.conf.d/05-container.cnf
VOLUME /var/lib/mysql
COPY mariadb.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]

FROM base AS mongo
RUN useradd --system --user-group mongodb && install -d -o mongodb -g mongodb /data/db /data/configdb && apt-get install procps jq
COPY --from=conda . /opt/mongo
ENV PATH=$PATH:/opt/mongo/bin
VOLUME /data/db /data/configdb
COPY mongo.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mongod"]

FROM base AS rabbitmq
RUN apt-get install rabbitmq-server && echo 'loopback_users.guest = false\nlog.console = true' >/etc/rabbitmq/rabbitmq.conf
ENV PATH=/usr/lib/rabbitmq/bin:$PATH HOME=/var/lib/rabbitmq LANG=C.UTF-8
VOLUME /var/lib/rabbitmq
COPY rabbitmq.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]

FROM base AS nginx
RUN apt-get install nginx gettext-base && rm /etc/nginx/sites-enabled/default && mkdir /docker-entrypoint.d \
 && ln -sf /dev/stdout /var/log/nginx/access.log && ln -sf /dev/stderr /var/log/nginx/error.log
STOPSIGNAL SIGQUIT
COPY nginx.sh /docker-entrypoint.sh
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["nginx", "-g", "daemon off;"]

FROM base AS python
RUN apt-get install python3-venv && python3 -m venv /usr/local
CMD ["python3"]

FROM python AS checks
RUN --mount=type=secret,id=certificates,target=/etc/ssl/certs/ca-certificates.crt \
 pip install --cert /etc/ssl/certs/ca-certificates.crt pymysql pymongo pika psycopg2-binary redis
COPY probe.py /
USER nobody
ENTRYPOINT ["tini", "--", "python", "/probe.py"]

FROM base AS node
RUN apt-get install nodejs && useradd --create-home node
USER node
WORKDIR /home/node
COPY --chown=node counter.js .
HEALTHCHECK CMD ["node", "-e", "fetch('http://127.0.0.1:8000/').then(r => process.exit(r.ok ? 0 : 1))"]
CMD ["node", "counter.js"]

FROM base AS java
RUN mkdir -p /usr/share/man/man1 && apt-get install default-jre-headless
COPY --from=built Counter.class /app/
USER 1001
CMD ["java", "-cp", "/app", "Counter"]

# Nothing but musl's loader and a program.
FROM scratch AS musl
COPY --from=built ld-musl-x86_64.so.1 /lib/
COPY --from=built counter /
HEALTHCHECK CMD ["/counter", "check"]
CMD ["/counter"]
