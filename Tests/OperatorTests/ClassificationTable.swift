/// Evidence about a cluster, and then its state, its ownership, and the brokers that get a blank volume only after a question.
///
/// `ClassificationTests.Row` defines the words.
let classificationTable = """
  nothing: new own
  security-group: prepared own
  prepared-in: prepared own
  prepared-in volumes partial: prepared own
  prepared-in recorded-volumes: prepared own
  prepared-in volumes terminated-earlier: prepared own
  prepared-in volumes dns-record shared-zone: prepared own
  launched-in interrupted volumes partial: prepared own
  launched-in: launched own 1 2 3
  launched-in interrupted volumes instances partial: launched own
  prepared-in volumes partial instances: launched own 3
  prepared-in volumes partial attached: launched own 3
  prepared-in volumes partial launch-tag: launched own 3
  prepared-in volumes partial terminated: launched own 3
  prepared-in volumes partial dns-record: launched own 3
  prepared-in volumes partial only-wildcard: launched own 3
  volumes no-broker-tags set-aside: launched own 1 2 3
  prepared-in no-claims volumes instances partial: launched own
  no-claims volumes instances partial: launched own 3
  volumes partial: doubtful own 3
  volumes no-broker-tags: doubtful own 1 2 3
  prepared-in recorded-volumes no-tags: doubtful own 1 2 3
  prepared-in volumes partial dns-record shared-zone: doubtful own 3
  group: doubtful own 1 2 3
  snapshot: doubtful own 1 2 3
  snapshot final-snapshot: new own
  snapshot remnant: prepared own
  snapshot denied: new own
  snapshot failing: cluster.sh: InternalError
  volumes instances other-hosts: launched unknown
  no-id launched-in volumes instances other-hosts: launched disputed
  launched-in volumes instances other-hosts: launched own
  no-id launched-in recorded-network volumes instances other-vpc other-group: launched disputed
  no-id launched-in interrupted recorded-network volumes instances other-vpc other-group: launched disputed
  no-id launched-in recorded-network volumes instances other-vpc: launched own
  no-id launched-in recorded-network volumes instances other-group: launched own
  no-id launched-in volumes instances other-vpc other-group: launched own
  prepared-in complete two-recorded volumes partial snapshot: doubtful own
  prepared-in two-recorded volumes partial snapshot: doubtful own 3
  prepared-in complete recorded-volumes volumes partial snapshot: doubtful own 3
  no-id volumes instances: launched similar
  no-id volumes launch-tag: launched similar
  no-id volumes launch-tag shipped: launched unknown
  no-id volumes shipped: doubtful unused
  no-id prepared-in volumes shipped: prepared own
  no-id prepared-in volumes other-hosts: prepared unused
  no-id prepared-in no-claims volumes shipped: launched unknown
  no-id prepared-in volumes no-broker-tags set-aside: launched unknown 1 2 3
  no-id prepared-in volumes instances: launched pasted
  no-id prepared-in volumes instances other-vpc: launched unknown
  no-id prepared-in recorded-volumes volumes launch-tag shipped: launched own
  no-id prepared-second: prepared found
  no-id prepared-second volumes instances: launched similar
  no-id copied-history volumes launch-tag shipped: launched unknown
  """.split(separator: "\n")
