#!/bin/bash
# Enables a timer that sends metrics to CloudWatch every minute. The alarms use these metrics.
step_alarms() { systemctl enable --now kafka-alarms.timer; }

# Sends the metrics. A broker that does not respond is reported as down, without partition counts.
step_report() {
  local partitions used up=1 broker="Dimensions=[{Name=Broker,Value=$BROKER_ID}]"
  if is_defined check_claim; then check_claim; fi
  use_aws
  partitions=$(count_partitions) || { partitions='' up=0; }
  if is_defined certificate_metric; then partitions+=$(certificate_metric); fi
  # The usage of the root volume or the data volume, whichever is higher.
  used=$(df --output=pcent / "$MOUNT" | tr -dc '0-9\n' | sort -n | tail -n 1)
  aws cloudwatch put-metric-data --namespace "$NAMESPACE" --metric-data $partitions "MetricName=Up,Value=$up,$broker" \
    "MetricName=DiskUsed,Unit=Percent,Value=$used,$broker"
}

# Run the three detailed queries only if the first query finds a problem, because each query starts a JVM.
count_partitions() {
  local lagging found metric
  lagging=$(topics --describe | count_under_replicated) || return
  for metric in unavailable:Offline under-min-isr:UnderMinIsr under-replicated:UnderReplicated; do
    found=0
    if [ "$lagging" ]; then found=$(topics --describe "--${metric%:*}-partitions" | count_under_replicated) || return; fi
    echo "MetricName=${metric#*:}Partitions,Value=$((${found%% *}))"
  done
}
