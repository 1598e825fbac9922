#include "CSteps.h"
#include "part.h"

static const struct part commands[] = {
    {"access", (const char[]){
#embed "../Operations/Commands/access.sh" suffix(, 0)
    }},
    {"account", (const char[]){
#embed "../Operations/Commands/account.sh" suffix(, 0)
    }},
    {"authority", (const char[]){
#embed "../Operations/Commands/authority.sh" suffix(, 0)
    }},
    {"backup", (const char[]){
#embed "../Operations/Commands/backup.sh" suffix(, 0)
    }},
    {"backup-choice", (const char[]){
#embed "../Operations/Commands/backup-choice.sh" suffix(, 0)
    }},
    {"backup-tags", (const char[]){
#embed "../Operations/Commands/backup-tags.sh" suffix(, 0)
    }},
    {"backups", (const char[]){
#embed "../Operations/Commands/backups.sh" suffix(, 0)
    }},
    {"before-launch", (const char[]){
#embed "../Operations/Commands/before-launch.sh" suffix(, 0)
    }},
    {"bundle", (const char[]){
#embed "../Operations/Commands/bundle.sh" suffix(, 0)
    }},
    {"by-hand", (const char[]){
#embed "../Operations/Commands/by-hand.sh" suffix(, 0)
    }},
    {"checks", (const char[]){
#embed "../Operations/Commands/checks.sh" suffix(, 0)
    }},
    {"cli", (const char[]){
#embed "../Operations/Commands/cli.sh" suffix(, 0)
    }},
    {"cloudformation", (const char[]){
#embed "../Operations/Commands/cloudformation.sh" suffix(, 0)
    }},
    {"connect", (const char[]){
#embed "../Operations/Commands/connect.sh" suffix(, 0)
    }},
    {"controllers", (const char[]){
#embed "../Operations/Commands/controllers.sh" suffix(, 0)
    }},
    {"daily-on-node", (const char[]){
#embed "../Operations/Commands/daily-on-node.sh" suffix(, 0)
    }},
    {"delete", (const char[]){
#embed "../Operations/Commands/delete.sh" suffix(, 0)
    }},
    {"destructive", (const char[]){
#embed "../Operations/Commands/destructive.sh" suffix(, 0)
    }},
    {"dns", (const char[]){
#embed "../Operations/Commands/dns.sh" suffix(, 0)
    }},
    {"earlier-volumes", (const char[]){
#embed "../Operations/Commands/earlier-volumes.sh" suffix(, 0)
    }},
    {"first-record", (const char[]){
#embed "../Operations/Commands/first-record.sh" suffix(, 0)
    }},
    {"forward", (const char[]){
#embed "../Operations/Commands/forward.sh" suffix(, 0)
    }},
    {"groups", (const char[]){
#embed "../Operations/Commands/groups.sh" suffix(, 0)
    }},
    {"head", (const char[]){
#embed "../Operations/Commands/head.sh" suffix(, 0)
    }},
    {"health", (const char[]){
#embed "../Operations/Commands/health.sh" suffix(, 0)
    }},
    {"instances", (const char[]){
#embed "../Operations/Commands/instances.sh" suffix(, 0)
    }},
    {"launch", (const char[]){
#embed "../Operations/Commands/launch.sh" suffix(, 0)
    }},
    {"lock", (const char[]){
#embed "../Operations/Commands/lock.sh" suffix(, 0)
    }},
    {"logs", (const char[]){
#embed "../Operations/Commands/logs.sh" suffix(, 0)
    }},
    {"lost-volumes", (const char[]){
#embed "../Operations/Commands/lost-volumes.sh" suffix(, 0)
    }},
    {"main", (const char[]){
#embed "../Operations/Commands/main.sh" suffix(, 0)
    }},
    {"move", (const char[]){
#embed "../Operations/Commands/move.sh" suffix(, 0)
    }},
    {"no-tunnel", (const char[]){
#embed "../Operations/Commands/no-tunnel.sh" suffix(, 0)
    }},
    {"node-changes", (const char[]){
#embed "../Operations/Commands/node-changes.sh" suffix(, 0)
    }},
    {"on-node", (const char[]){
#embed "../Operations/Commands/on-node.sh" suffix(, 0)
    }},
    {"parameters", (const char[]){
#embed "../Operations/Commands/parameters.sh" suffix(, 0)
    }},
    {"placement", (const char[]){
#embed "../Operations/Commands/placement.sh" suffix(, 0)
    }},
    {"plan", (const char[]){
#embed "../Operations/Commands/plan.sh" suffix(, 0)
    }},
    {"public-addresses", (const char[]){
#embed "../Operations/Commands/public-addresses.sh" suffix(, 0)
    }},
    {"relocate", (const char[]){
#embed "../Operations/Commands/relocate.sh" suffix(, 0)
    }},
    {"rendered", (const char[]){
#embed "../Operations/Commands/rendered.sh" suffix(, 0)
    }},
    {"renew", (const char[]){
#embed "../Operations/Commands/renew.sh" suffix(, 0)
    }},
    {"replace", (const char[]){
#embed "../Operations/Commands/replace.sh" suffix(, 0)
    }},
    {"replica-plan", (const char[]){
#embed "../Operations/Commands/replica-plan.sh" suffix(, 0)
    }},
    {"replicas", (const char[]){
#embed "../Operations/Commands/replicas.sh" suffix(, 0)
    }},
    {"resources", (const char[]){
#embed "../Operations/Commands/resources.sh" suffix(, 0)
    }},
    {"restore", (const char[]){
#embed "../Operations/Commands/restore.sh" suffix(, 0)
    }},
    {"restored-data", (const char[]){
#embed "../Operations/Commands/restored-data.sh" suffix(, 0)
    }},
    {"roles", (const char[]){
#embed "../Operations/Commands/roles.sh" suffix(, 0)
    }},
    {"roll", (const char[]){
#embed "../Operations/Commands/roll.sh" suffix(, 0)
    }},
    {"security-group", (const char[]){
#embed "../Operations/Commands/security-group.sh" suffix(, 0)
    }},
    {"set-aside", (const char[]){
#embed "../Operations/Commands/set-aside.sh" suffix(, 0)
    }},
    {"shared-authority", (const char[]){
#embed "../Operations/Commands/shared-authority.sh" suffix(, 0)
    }},
    {"shell", (const char[]){
#embed "../Operations/Commands/shell.sh" suffix(, 0)
    }},
    {"stage", (const char[]){
#embed "../Operations/Commands/stage.sh" suffix(, 0)
    }},
    {"stage-backups", (const char[]){
#embed "../Operations/Commands/stage-backups.sh" suffix(, 0)
    }},
    {"stage-growth", (const char[]){
#embed "../Operations/Commands/stage-growth.sh" suffix(, 0)
    }},
    {"stage-migration", (const char[]){
#embed "../Operations/Commands/stage-migration.sh" suffix(, 0)
    }},
    {"stage-security", (const char[]){
#embed "../Operations/Commands/stage-security.sh" suffix(, 0)
    }},
    {"stage-settings", (const char[]){
#embed "../Operations/Commands/stage-settings.sh" suffix(, 0)
    }},
    {"status", (const char[]){
#embed "../Operations/Commands/status.sh" suffix(, 0)
    }},
    {"stop", (const char[]){
#embed "../Operations/Commands/stop.sh" suffix(, 0)
    }},
    {"terraform", (const char[]){
#embed "../Operations/Commands/terraform.sh" suffix(, 0)
    }},
    {"topic-changes", (const char[]){
#embed "../Operations/Commands/topic-changes.sh" suffix(, 0)
    }},
    {"topic-list", (const char[]){
#embed "../Operations/Commands/topic-list.sh" suffix(, 0)
    }},
    {"topic-plan", (const char[]){
#embed "../Operations/Commands/topic-plan.sh" suffix(, 0)
    }},
    {"topics", (const char[]){
#embed "../Operations/Commands/topics.sh" suffix(, 0)
    }},
    {"tunnel", (const char[]){
#embed "../Operations/Commands/tunnel.sh" suffix(, 0)
    }},
    {"tunnel-sessions", (const char[]){
#embed "../Operations/Commands/tunnel-sessions.sh" suffix(, 0)
    }},
    {"ui", (const char[]){
#embed "../Operations/Commands/ui.sh" suffix(, 0)
    }},
    {"untagged", (const char[]){
#embed "../Operations/Commands/untagged.sh" suffix(, 0)
    }},
    {"volumes", (const char[]){
#embed "../Operations/Commands/volumes.sh" suffix(, 0)
    }},
    {"vpc", (const char[]){
#embed "../Operations/Commands/vpc.sh" suffix(, 0)
    }},
    {"zookeeper", (const char[]){
#embed "../Operations/Commands/zookeeper.sh" suffix(, 0)
    }},
    {"zookeeper-tools", (const char[]){
#embed "../Operations/Commands/zookeeper-tools.sh" suffix(, 0)
    }},
};

const char *cluster_command(const char *name) { return text_of(name, commands, sizeof commands / sizeof *commands); }
