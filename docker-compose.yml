# One server, with recordings in a volume. A container cannot find out its host's address, so PUBLIC_URL is required:
#   PUBLIC_URL=http://192.168.1.5:3000 docker compose up
# Three servers, Redis and a load balancer. Ctrl-C stops only the balancer; "down" stops everything:
#   PUBLIC_URL=http://192.168.1.5:3000 docker compose --profile several up balancer
#   docker compose --profile several down

# Settings come from your shell or from a .env file in this folder; an empty one has its default. PORT is the published
# port. HOST and DATA_DIR are fixed inside the container.
x-settings: &settings
  REDIS_URL: ${REDIS_URL:-}
  REDIS_UNCHECKED: ${REDIS_UNCHECKED:-}
  PEER_ADDRESS: ${PEER_ADDRESS:-}
  KILLABLE: ${KILLABLE:-}
  INSTRUCTOR_PASSWORD: ${INSTRUCTOR_PASSWORD:-}
  LOG_LEVEL: ${LOG_LEVEL:-}
  PUBLIC_URL: ${PUBLIC_URL:-}
  ALLOWED_ORIGINS: ${ALLOWED_ORIGINS:-}
  TRUSTED_PROXIES: ${TRUSTED_PROXIES:-}
  CLOUDFLARED: ${CLOUDFLARED:-}
  MAX_NODES: ${MAX_NODES:-}
  MAX_CLASS_NODES: ${MAX_CLASS_NODES:-}
  MAX_CLASSROOMS: ${MAX_CLASSROOMS:-}
  CREATE_PER_HOUR: ${CREATE_PER_HOUR:-}
  FAILED_CODES_PER_MINUTE: ${FAILED_CODES_PER_MINUTE:-}
  LAG_MAX_MS: ${LAG_MAX_MS:-}
  RETENTION_DAYS: ${RETENTION_DAYS:-}
  RETENTION_MAX_DAYS: ${RETENTION_MAX_DAYS:-}
  PING_INTERVAL_MS: ${PING_INTERVAL_MS:-}
  PING_TIMEOUT_MS: ${PING_TIMEOUT_MS:-}
  SLOW_AFTER_MS: ${SLOW_AFTER_MS:-}
  AWAY_AFTER_MS: ${AWAY_AFTER_MS:-}
  UNCONFIRMED_AFTER_MS: ${UNCONFIRMED_AFTER_MS:-}
  LOSS_AFTER_MS: ${LOSS_AFTER_MS:-}
  IDLE_AFTER_MS: ${IDLE_AFTER_MS:-}
  UNLOAD_AFTER_MS: ${UNLOAD_AFTER_MS:-}

services:
  app:
    build: .
    # Rebuild even if an image of an earlier version exists.
    pull_policy: build
    init: true
    environment: *settings
    ports:
      - '${PORT:-3000}:3000'
    volumes:
      - data:/data
    restart: unless-stopped

  balancer:
    profiles: [several]
    image: haproxy:3.4
    depends_on: [server]
    ports:
      - '${PORT:-3000}:3000'
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    restart: unless-stopped

  server:
    profiles: [several]
    build: .
    pull_policy: build
    init: true
    scale: 3
    depends_on:
      redis:
        condition: service_healthy
    environment:
      <<: *settings
      REDIS_URL: ${REDIS_URL:-redis://redis:6379}
      # The balancer adds to X-Forwarded-For.
      TRUSTED_PROXIES: ${TRUSTED_PROXIES:-1}
      # Each container finds its own address; one value cannot fit all three.
      PEER_ADDRESS: ''
    restart: unless-stopped

  redis:
    profiles: [several]
    image: redis:8.10
    # Without these settings Redis can lose acknowledged writes, and the servers refuse to start.
    command: redis-server --appendonly yes --appendfsync always --maxmemory-policy noeviction
    healthcheck:
      test: redis-cli ping
      interval: 1s
      start_period: 30s
    volumes:
      - redis:/data
    restart: unless-stopped

volumes:
  data:
  redis:
