import Text

/// A region's on-demand list prices, for rough estimates.
package struct PriceList: Sendable {
  /// Prices of brokers and storage, in ten-thousandths of a US dollar.
  package struct Prices: Sendable {
    /// Per hour, for the `large` size of each family.
    ///
    /// Prices scale with size.
    let large: [String: Int]
    /// Per GiB and month.
    let storage: Int

    /// US dollars per month for these instances with `size` GiB each; nil if a price is unknown.
    package func monthly(_ types: [String], storage size: Int) -> Int? {
      var sum = types.count * size * storage
      for type in types {
        guard let large = large[String(type.before("."))], let factor = InstanceType.multiple(of: type)
        else { return nil }
        // `large` is the smallest size of every family that has a price.
        sum += Int((factor * Double(large * PriceList.hours)).rounded())
      }
      return (sum + 5_000) / 10_000
    }
  }

  /// Hours per month, as in the AWS Pricing Calculator.
  package static let hours = 730

  /// US cents per month for a custom CloudWatch metric (2026 price, the same in most regions).
  package static let metric = 30
  /// US cents per month for a CloudWatch alarm.
  package static let alarm = 10

  /// US cents per month for a GiB of EBS snapshots.
  package static let snapshots = 5

  package let region: String
  /// The region's display name.
  package let place: String
  /// When the prices were recorded.
  package let date: String
  /// EC2 with Linux and baseline gp3 volumes.
  package let own: Prices
  /// Amazon MSK standard brokers, if known.
  package let managed: Prices?

  /// A region's prices, or the us-east-1 prices if the region has no price list.
  package static func nearest(to region: String?) -> PriceList { all.first { $0.region == region } ?? all[0] }

  /// The known prices.
  ///
  /// MSK: AWS's sizing script, which read them from the Price List API on 2026-10-05 and covers one region
  /// (github.com/aws/agent-toolkit-for-aws, managing-amazon-msk/scripts/msk_sizing.py). EC2 and EBS: the values that public price
  /// tables of 2026 agree on.
  private static let all = [
    PriceList(
      region: "us-east-1",
      place: "N. Virginia",
      date: "October 2026",
      own: Prices(large: ["m5": 960, "m6i": 960, "m6g": 770, "m7i": 1008, "m7g": 816], storage: 800),
      managed: Prices(large: ["m5": 2100, "m7g": 2040], storage: 1000)
    ),
    PriceList(
      region: "ap-northeast-2",
      place: "Seoul",
      date: "November 2026",
      own: Prices(large: ["m5": 1180], storage: 912),
      managed: nil
    ),
  ]
}
