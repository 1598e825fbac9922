import Diagnostics

/// The rules for a resolved profile.
enum ClusterRules {
  /// Diagnostics at the same position in the profile are printed in this order.
  ///
  /// `HeapRule` is skipped if a rule above it reports an error.
  static let all: [any Rule<Resolution>] = general + delivery

  /// The rules whose result is the same for every delivery method.
  static let general: [any Rule<Resolution>] = [
    SupportRule(),
    LaterPatchRule(),
    NodeRule(),
    QuorumSizeRule(),
    ZoneQuorumRule(),
    ServiceListRule(),
    CustomServiceRule(),
    MonitoringServiceRule(),
    PlacementRule(),
    EnvironmentRule(),
    BrokenImageRule(),
    MigrationRule(),
    InstanceTypeRule(),
    ControllerRule(),
    ListenerRule(),
    TunnelRule(),
    ReservedDomainRule(),
    ListenerPortRule(),
    CustomServiceConflictRule(),
    VolumeOwnerRule(),
    VolumeLimitRule(kind: .data),
    SmallVolumeRule(),
    RootVolumeRule(),
    VolumeLimitRule(kind: .root),
    NofailRule(),
    BrokerPropertyRule(),
    AuthorizerRule(),
    CipherSuiteRule(),
    ReplicationRule(),
    PropertyRelationRule(),
    ReplicationRiskRule(),
    TwoNodeRule(),
    SecuredListenerRule(),
    PlaintextRule(),
    MechanismRule(),
    ZooKeeperTLSRule(),
    UserNameRule(),
    ACLNameRule(),
    CertificateAuthorityRule(),
    PrefixOverlapRule(),
    ContainerRangeRule(),
    HeapRule(),
    TopicNameRule(),
    TopicSettingRule(),
    TopicReplicaRule(),
    TopicAccessRule(),
    CompactionLagRule(),
    PartitionCountRule(),
    BootCommandRule(),
    IgnoredKeyRule(),
    CutOffRule(),
  ]

  /// The rules that may depend on the delivery method.
  static let delivery: [any Rule<Resolution>] = [
    SSHKeyRule(),
    CloudConfigSecretRule(),
    ImageVersionRule(),
    PinnedCheckoutRule(),
    RegionRule(),
    AddressRangeRule(),
    DynamicReferenceRule(),
    VolumeIdentityRule(),
    LifecycleHookRule(),
    AlarmRule(),
    BlankReplacementRule(),
    LoginRule(),
    SubnetRule(),
    AWSLimitRule(),
    InterBrokerListenerRule(),
    IdleTimeoutRule(),
    PublicAddressRule(),
    StaleHostNameRule(),
    DomainRule(),
    ZoneRule(),
    AutoScalingGroupRule(),
  ]
}
