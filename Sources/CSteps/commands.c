#include "CSteps.h"
#include "part.h"

static const struct part commands[] = {
    {"access", (const char[]){
#embed "../Delivery/Commands/access.sh" suffix(, 0)
    }},
    {"account", (const char[]){
#embed "../Delivery/Commands/account.sh" suffix(, 0)
    }},
    {"authority", (const char[]){
#embed "../Delivery/Commands/authority.sh" suffix(, 0)
    }},
    {"backup", (const char[]){
#embed "../Delivery/Commands/backup.sh" suffix(, 0)
    }},
    {"backup-tags", (const char[]){
#embed "../Delivery/Commands/backup-tags.sh" suffix(, 0)
    }},
    {"backups", (const char[]){
#embed "../Delivery/Commands/backups.sh" suffix(, 0)
    }},
    {"before-launch", (const char[]){
#embed "../Delivery/Commands/before-launch.sh" suffix(, 0)
    }},
    {"bundle", (const char[]){
#embed "../Delivery/Commands/bundle.sh" suffix(, 0)
    }},
    {"by-hand", (const char[]){
#embed "../Delivery/Commands/by-hand.sh" suffix(, 0)
    }},
    {"checks", (const char[]){
#embed "../Delivery/Commands/checks.sh" suffix(, 0)
    }},
    {"cloudformation", (const char[]){
#embed "../Delivery/Commands/cloudformation.sh" suffix(, 0)
    }},
    {"connect", (const char[]){
#embed "../Delivery/Commands/connect.sh" suffix(, 0)
    }},
    {"controllers", (const char[]){
#embed "../Delivery/Commands/controllers.sh" suffix(, 0)
    }},
    {"delete", (const char[]){
#embed "../Delivery/Commands/delete.sh" suffix(, 0)
    }},
    {"dns", (const char[]){
#embed "../Delivery/Commands/dns.sh" suffix(, 0)
    }},
    {"earlier-volumes", (const char[]){
#embed "../Delivery/Commands/earlier-volumes.sh" suffix(, 0)
    }},
    {"first-record", (const char[]){
#embed "../Delivery/Commands/first-record.sh" suffix(, 0)
    }},
    {"groups", (const char[]){
#embed "../Delivery/Commands/groups.sh" suffix(, 0)
    }},
    {"head", (const char[]){
#embed "../Delivery/Commands/head.sh" suffix(, 0)
    }},
    {"health", (const char[]){
#embed "../Delivery/Commands/health.sh" suffix(, 0)
    }},
    {"instances", (const char[]){
#embed "../Delivery/Commands/instances.sh" suffix(, 0)
    }},
    {"launch", (const char[]){
#embed "../Delivery/Commands/launch.sh" suffix(, 0)
    }},
    {"lock", (const char[]){
#embed "../Delivery/Commands/lock.sh" suffix(, 0)
    }},
    {"lost-volumes", (const char[]){
#embed "../Delivery/Commands/lost-volumes.sh" suffix(, 0)
    }},
    {"main", (const char[]){
#embed "../Delivery/Commands/main.sh" suffix(, 0)
    }},
    {"move", (const char[]){
#embed "../Delivery/Commands/move.sh" suffix(, 0)
    }},
    {"node-changes", (const char[]){
#embed "../Delivery/Commands/node-changes.sh" suffix(, 0)
    }},
    {"on-node", (const char[]){
#embed "../Delivery/Commands/on-node.sh" suffix(, 0)
    }},
    {"parameters", (const char[]){
#embed "../Delivery/Commands/parameters.sh" suffix(, 0)
    }},
    {"renew", (const char[]){
#embed "../Delivery/Commands/renew.sh" suffix(, 0)
    }},
    {"replace", (const char[]){
#embed "../Delivery/Commands/replace.sh" suffix(, 0)
    }},
    {"resources", (const char[]){
#embed "../Delivery/Commands/resources.sh" suffix(, 0)
    }},
    {"restore", (const char[]){
#embed "../Delivery/Commands/restore.sh" suffix(, 0)
    }},
    {"roles", (const char[]){
#embed "../Delivery/Commands/roles.sh" suffix(, 0)
    }},
    {"roll", (const char[]){
#embed "../Delivery/Commands/roll.sh" suffix(, 0)
    }},
    {"security-group", (const char[]){
#embed "../Delivery/Commands/security-group.sh" suffix(, 0)
    }},
    {"set-aside", (const char[]){
#embed "../Delivery/Commands/set-aside.sh" suffix(, 0)
    }},
    {"shared-authority", (const char[]){
#embed "../Delivery/Commands/shared-authority.sh" suffix(, 0)
    }},
    {"shell", (const char[]){
#embed "../Delivery/Commands/shell.sh" suffix(, 0)
    }},
    {"status", (const char[]){
#embed "../Delivery/Commands/status.sh" suffix(, 0)
    }},
    {"terraform", (const char[]){
#embed "../Delivery/Commands/terraform.sh" suffix(, 0)
    }},
    {"ui", (const char[]){
#embed "../Delivery/Commands/ui.sh" suffix(, 0)
    }},
    {"untagged", (const char[]){
#embed "../Delivery/Commands/untagged.sh" suffix(, 0)
    }},
    {"volumes", (const char[]){
#embed "../Delivery/Commands/volumes.sh" suffix(, 0)
    }},
    {"vpc", (const char[]){
#embed "../Delivery/Commands/vpc.sh" suffix(, 0)
    }},
    {"zone", (const char[]){
#embed "../Delivery/Commands/zone.sh" suffix(, 0)
    }},
    {"zookeeper", (const char[]){
#embed "../Delivery/Commands/zookeeper.sh" suffix(, 0)
    }},
};

const char *cluster_command(const char *name) { return text_of(name, commands, sizeof commands / sizeof *commands); }
