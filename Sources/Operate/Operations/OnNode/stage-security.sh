# On a node: the steps that enable security.
# set_bootstrap ARGUMENT...: changes the listener that health checks and tools use. A restart does not update node.env.
set_bootstrap() { if [ "$BOOTSTRAP" != "$*" ]; then echo "BOOTSTRAP='$*'" >> /etc/kafka-node/node.env; fi; }

check_users() { create_users > /dev/null; }

# Existing znodes would otherwise stay open to everyone (Kafka 3.9 documentation, "Migrating clusters").
protect_znodes() { zookeeper_tool timeout 600 zookeeper-security-migration --zookeeper.acl=secure "--zookeeper.connect=$1" > /dev/null; }
