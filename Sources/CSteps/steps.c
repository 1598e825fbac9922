#include "CSteps.h"
#include "part.h"

static const struct part steps[] = {
    {"acls", (const char[]){
#embed "../Bootstrap/Steps/acls.sh" suffix(, 0)
    }},
    {"alarms", (const char[]){
#embed "../Bootstrap/Steps/alarms.sh" suffix(, 0)
    }},
    {"aws", (const char[]){
#embed "../Bootstrap/Steps/aws.sh" suffix(, 0)
    }},
    {"before-bundle", (const char[]){
#embed "../Bootstrap/Steps/before-bundle.sh" suffix(, 0)
    }},
    {"bundle", (const char[]){
#embed "../Bootstrap/Steps/bundle.sh" suffix(, 0)
    }},
    {"ca-file", (const char[]){
#embed "../Bootstrap/Steps/ca-file.sh" suffix(, 0)
    }},
    {"ca-own", (const char[]){
#embed "../Bootstrap/Steps/ca-own.sh" suffix(, 0)
    }},
    {"ca-parameter", (const char[]){
#embed "../Bootstrap/Steps/ca-parameter.sh" suffix(, 0)
    }},
    {"checkout", (const char[]){
#embed "../Bootstrap/Steps/checkout.sh" suffix(, 0)
    }},
    {"claim", (const char[]){
#embed "../Bootstrap/Steps/claim.sh" suffix(, 0)
    }},
    {"common", (const char[]){
#embed "../Bootstrap/Steps/common.sh" suffix(, 0)
    }},
    {"create-topic", (const char[]){
#embed "../Bootstrap/Steps/create-topic.sh" suffix(, 0)
    }},
    {"devices", (const char[]){
#embed "../Bootstrap/Steps/devices.sh" suffix(, 0)
    }},
    {"directories", (const char[]){
#embed "../Bootstrap/Steps/directories.sh" suffix(, 0)
    }},
    {"disk", (const char[]){
#embed "../Bootstrap/Steps/disk.sh" suffix(, 0)
    }},
    {"docker", (const char[]){
#embed "../Bootstrap/Steps/docker.sh" suffix(, 0)
    }},
    {"earlier-volume", (const char[]){
#embed "../Bootstrap/Steps/earlier-volume.sh" suffix(, 0)
    }},
    {"extra-packages", (const char[]){
#embed "../Bootstrap/Steps/extra-packages.sh" suffix(, 0)
    }},
    {"format", (const char[]){
#embed "../Bootstrap/Steps/format.sh" suffix(, 0)
    }},
    {"guard", (const char[]){
#embed "../Bootstrap/Steps/guard.sh" suffix(, 0)
    }},
    {"head", (const char[]){
#embed "../Bootstrap/Steps/head.sh" suffix(, 0)
    }},
    {"hosts", (const char[]){
#embed "../Bootstrap/Steps/hosts.sh" suffix(, 0)
    }},
    {"imds", (const char[]){
#embed "../Bootstrap/Steps/imds.sh" suffix(, 0)
    }},
    {"kafka", (const char[]){
#embed "../Bootstrap/Steps/kafka.sh" suffix(, 0)
    }},
    {"kafka-manager", (const char[]){
#embed "../Bootstrap/Steps/kafka-manager.sh" suffix(, 0)
    }},
    {"keys", (const char[]){
#embed "../Bootstrap/Steps/keys.sh" suffix(, 0)
    }},
    {"leave", (const char[]){
#embed "../Bootstrap/Steps/leave.sh" suffix(, 0)
    }},
    {"lifecycle-hook", (const char[]){
#embed "../Bootstrap/Steps/lifecycle-hook.sh" suffix(, 0)
    }},
    {"main", (const char[]){
#embed "../Bootstrap/Steps/main.sh" suffix(, 0)
    }},
    {"metadata", (const char[]){
#embed "../Bootstrap/Steps/metadata.sh" suffix(, 0)
    }},
    {"metrics-agent", (const char[]){
#embed "../Bootstrap/Steps/metrics-agent.sh" suffix(, 0)
    }},
    {"mount", (const char[]){
#embed "../Bootstrap/Steps/mount.sh" suffix(, 0)
    }},
    {"new-users", (const char[]){
#embed "../Bootstrap/Steps/new-users.sh" suffix(, 0)
    }},
    {"packages", (const char[]){
#embed "../Bootstrap/Steps/packages.sh" suffix(, 0)
    }},
    {"passwords", (const char[]){
#embed "../Bootstrap/Steps/passwords.sh" suffix(, 0)
    }},
    {"pem", (const char[]){
#embed "../Bootstrap/Steps/pem.sh" suffix(, 0)
    }},
    {"plain-logins", (const char[]){
#embed "../Bootstrap/Steps/plain-logins.sh" suffix(, 0)
    }},
    {"registries", (const char[]){
#embed "../Bootstrap/Steps/registries.sh" suffix(, 0)
    }},
    {"renewal", (const char[]){
#embed "../Bootstrap/Steps/renewal.sh" suffix(, 0)
    }},
    {"room", (const char[]){
#embed "../Bootstrap/Steps/room.sh" suffix(, 0)
    }},
    {"route53", (const char[]){
#embed "../Bootstrap/Steps/route53.sh" suffix(, 0)
    }},
    {"runner", (const char[]){
#embed "../Bootstrap/Steps/runner.sh" suffix(, 0)
    }},
    {"schemas", (const char[]){
#embed "../Bootstrap/Steps/schemas.sh" suffix(, 0)
    }},
    {"scram-logins", (const char[]){
#embed "../Bootstrap/Steps/scram-logins.sh" suffix(, 0)
    }},
    {"scram-users", (const char[]){
#embed "../Bootstrap/Steps/scram-users.sh" suffix(, 0)
    }},
    {"secrets", (const char[]){
#embed "../Bootstrap/Steps/secrets.sh" suffix(, 0)
    }},
    {"services", (const char[]){
#embed "../Bootstrap/Steps/services.sh" suffix(, 0)
    }},
    {"signal", (const char[]){
#embed "../Bootstrap/Steps/signal.sh" suffix(, 0)
    }},
    {"start", (const char[]){
#embed "../Bootstrap/Steps/start.sh" suffix(, 0)
    }},
    {"status", (const char[]){
#embed "../Bootstrap/Steps/status.sh" suffix(, 0)
    }},
    {"stores", (const char[]){
#embed "../Bootstrap/Steps/stores.sh" suffix(, 0)
    }},
    {"tool", (const char[]){
#embed "../Bootstrap/Steps/tool.sh" suffix(, 0)
    }},
    {"tool-settings", (const char[]){
#embed "../Bootstrap/Steps/tool-settings.sh" suffix(, 0)
    }},
    {"topics", (const char[]){
#embed "../Bootstrap/Steps/topics.sh" suffix(, 0)
    }},
    {"user-certificates", (const char[]){
#embed "../Bootstrap/Steps/user-certificates.sh" suffix(, 0)
    }},
    {"verify", (const char[]){
#embed "../Bootstrap/Steps/verify.sh" suffix(, 0)
    }},
    {"volume-identity", (const char[]){
#embed "../Bootstrap/Steps/volume-identity.sh" suffix(, 0)
    }},
    {"zookeeper", (const char[]){
#embed "../Bootstrap/Steps/zookeeper.sh" suffix(, 0)
    }},
    {"zookeeper-logins", (const char[]){
#embed "../Bootstrap/Steps/zookeeper-logins.sh" suffix(, 0)
    }},
    {"zookeeper-users", (const char[]){
#embed "../Bootstrap/Steps/zookeeper-users.sh" suffix(, 0)
    }},
};

const char *boot_step(const char *name) { return text_of(name, steps, sizeof steps / sizeof *steps); }
