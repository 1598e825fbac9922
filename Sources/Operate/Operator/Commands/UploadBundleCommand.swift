import AWS

/// Unlike a `ChangingCommand`, it doesn't ask whose the cluster is, because a bundle affects no cluster that doesn't name its hash.
struct UploadBundleCommand: Command {
  func run(in context: Context) throws -> Int32 {
    guard context.files.bundle != nil else {
      throw Failure("This cluster has no bundle: everything fits into its user-data.")
    }
    guard let bundle: Bundle = Bundle(in: context) else {
      context.console.print(
        "Nothing was uploaded: deploying the stack or module stores the bundle. To paste the user-data, add launch-template to delivery."
      )
      return 0
    }
    try ClusterLock.hold(in: context) {
      let records: Records = Records(inventory: try context.inventory(), history: context.history)
      let network: ClusterNetwork = try ClusterNetwork(of: records, in: context)
      let draft: Draft = Draft(
        in: Situation(context: context, network: network, classification: .unexamined, records: records),
        needs: Needs(recordsLaunch: false)
      )
      try bundle.addUpload(to: &draft.plan)
      guard let execution: Execution = try draft.approve() else { return }
      let parts: [String] = try bundle.upload()
      try execution.verify { try bundle.problem(withParts: parts) }
      context.console.print("Uploaded bundle.sh to \(bundle.path).")
    }
    return 0
  }
}
