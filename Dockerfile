# The program, and the tools that it runs for cluster.sh. Scripts/run-in-docker starts it.
ARG SWIFT=6.3
FROM swift:${SWIFT}-bookworm AS build
RUN apt-get update -q \
    && apt-get install -q -y --no-install-recommends binutils git libyaml-dev libzopfli-dev make pkg-config zlib1g-dev
WORKDIR /source
COPY . .
ARG TARGETARCH
RUN make build && mkdir -p "/$TARGETARCH/" && strip -o "/$TARGETARCH/kafka-cloud-init" .build/release/kafka-cloud-init

FROM debian:trixie-slim
# SSH refuses a user without an account, which libnss-unknown provides for any user id.
RUN apt-get update -q \
    && apt-get install -q -y --no-install-recommends awscli ca-certificates curl git libnss-unknown openssh-client openssl \
    && rm -rf /var/lib/apt/lists/*
COPY --from=hashicorp/terraform:1.11.4 /bin/terraform /usr/local/bin/terraform
# A release replaces the build stage with a directory that has the tested executable of each architecture.
ARG TARGETARCH
COPY --from=build /${TARGETARCH}/kafka-cloud-init /kafka-cloud-init
WORKDIR /work
ENTRYPOINT ["/kafka-cloud-init"]
