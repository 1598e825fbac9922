/// A volume, as DescribeVolumes reports it.
package struct EBSVolume: Decodable, Sendable, Tagged {
  package enum State: String, OpenEnum {
    case creating, available, deleting, deleted, error, unknown
    case inUse = "in-use"
  }

  private struct Attachment: Decodable {
    let instanceID: ID<Instance>?
    let deleteOnTermination: Bool?
  }

  private enum CodingKeys: String, CodingKey {
    case id = "volumeID"
    case zone = "availabilityZone"
    case state, createTime, tags, attachments
  }

  package let id: ID<EBSVolume>
  package let state: State
  package let zone: String
  package let createTime: Timestamp
  package let tags: Tags?
  private let attachments: [Attachment]?

  package var instance: ID<Instance>? { attachments?.first?.instanceID }
  package var isDeletedOnTermination: Bool { attachments?.first?.deleteOnTermination == true }
}

/// An EBS snapshot, as DescribeSnapshots reports it.
package struct Snapshot: Decodable, Sendable, Tagged {
  package enum State: String, OpenEnum {
    case pending, completed, error, unknown
  }

  package let snapshotID: ID<Snapshot>
  package let state: State
  package let startTime: Timestamp
  package let volumeID: ID<EBSVolume>
  package let tags: Tags?
}

extension AWSClient {
  package func volumes(tagged tag: (key: String, value: String)) throws -> [EBSVolume] {
    try volumes(matching: filter("tag:\(tag.key)", [tag.value]))
  }

  /// Those of the volumes that exist.
  package func volumes(_ ids: [ID<EBSVolume>]) throws -> [EBSVolume] {
    ids.isEmpty ? [] : try volumes(matching: filter("volume-id", ids))
  }

  private func volumes(matching filter: String) throws -> [EBSVolume] {
    struct Reply: Decodable {
      let volumes: [EBSVolume]
    }
    let reply: Reply = try call(["ec2", "describe-volumes", "--filters", filter])
    return reply.volumes
  }

  /// The account's own snapshots with a tag.
  package func snapshots(tagged tag: (key: String, value: String)) throws -> [Snapshot] {
    struct Reply: Decodable {
      let snapshots: [Snapshot]
    }
    let reply: Reply = try call([
      "ec2", "describe-snapshots", "--owner-ids", "self", "--filters", filter("tag:\(tag.key)", [tag.value]),
    ])
    return reply.snapshots
  }
}
