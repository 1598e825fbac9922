#!/bin/bash
# Prints the JAAS configuration by which brokers authenticate clients against the passwords stored in Kafka.
print_scram_logins() { echo 'KafkaServer { org.apache.kafka.common.security.scram.ScramLoginModule required; };'; }
