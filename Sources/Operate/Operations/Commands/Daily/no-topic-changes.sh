# Stands in for topic-changes.sh, for a profile without topics.
plan_topic_changes() { :; }
prepare_topics() { :; }
apply_topics() { :; }
report_topics() { :; }
