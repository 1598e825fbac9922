import Catalog
import Findings
import Profile
import Services
import Text

/// The migration from ZooKeeper to KRaft.
extension Resolver {
  var migration: Migration? {
    profile.migration.map { Migration(stage: $0, clusterID: profile.kafkaClusterID?.value ?? "") }
  }

  /// Adds the KRaft controllers, and replaces services that work only in ZooKeeper mode.
  func adjustedForMigration(_ services: [Profile.ServiceSettings]) -> [Profile.ServiceSettings] {
    func find(_ name: String) -> Profile.ServiceSettings? { services.first { $0.name.value.isSame(as: name) } }
    guard let stage = profile.migration, find(Service.zookeeper.name) != nil, release.canMigrate else {
      return services
    }
    let controller = Profile.ServiceSettings(
      name: Sourced(Service.controller.name, at: stage.mark),
      image: find(Service.broker.name)?.image
    )
    let kept = services.compactMap { settings -> Profile.ServiceSettings? in
      guard stage.value >= .kraft, let successor = Service.named(settings.name.value)?.successor else {
        return settings
      }
      if find(successor) != nil { return nil }
      return Profile.ServiceSettings(name: Sourced(successor, at: settings.name.mark), on: settings.on)
    }
    return kept + (find(Service.controller.name) == nil ? [controller] : [])
  }

  mutating func checkMigration() {
    guard let stage = profile.migration else { return }
    func report(_ message: String, at mark: SourceMark? = nil, help: String) {
      diagnostics.error(.migrationSetting, message, at: mark ?? stage.mark, help: help)
    }
    guard hasZooKeeper else {
      return report(
        "`migration` is set, but the cluster has no ZooKeeper",
        help: "keep `zookeeper` in `services` during the migration. Afterwards, remove `migration`"
      )
    }
    if !release.canMigrate {
      report(
        "release \(release.version) cannot migrate to KRaft",
        help: "remove `migration`, and first upgrade to `release: \(Release.lastWithZooKeeper.version)`"
      )
    }
    if profile.kafkaClusterID == nil {
      let file = "\(profile.data.mount.value)/kafka-data/meta.properties"
      report(
        "the migration needs the id of the running Kafka cluster",
        help: "set `kafka_cluster_id` to the id that this command prints: cluster.sh shell \(patterns[0].id.value) "
          + "sudo grep cluster.id \(file)"
      )
    }
    if let plaintext = profile.security?.plaintext {
      report(
        "a cluster cannot migrate to KRaft and to TLS at the same time",
        at: plaintext.mark,
        help: "finish one migration before you start the other"
      )
    }
  }
}
