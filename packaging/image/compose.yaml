# A web server that the members of a Weft network reach as http://web.weft, and that publishes no port on its host.
# Load the image, put a token from 'weft invite' into the file token.txt beside this one, and run: docker compose up -d
services:
  weft:
    image: localhost/weft:latest
    hostname: web # the member's name
    cap_add: [NET_ADMIN]
    devices: [/dev/net/tun] # for kernels without WireGuard
    environment:
      WEFT_TOKEN_FILE: /run/secrets/token
    secrets: [token]
    volumes: [weft:/var/lib/weft]
    healthcheck:
      test: [CMD, /usr/lib/weft/health]
      interval: 10s
      start_period: 60s
    restart: unless-stopped

  web:
    image: docker.io/library/nginx
    network_mode: service:weft
    depends_on:
      weft:
        condition: service_healthy
        restart: true # a restarted container has a new network namespace
    restart: unless-stopped

secrets:
  token:
    file: token.txt

volumes:
  weft:
