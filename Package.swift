// swift-tools-version: 6.3

import PackageDescription

/// Settings of every Swift target, each with the Swift Evolution proposal that explains it.
let settings: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),  // SE-0335
  .enableUpcomingFeature("InternalImportsByDefault"),  // SE-0409
  .enableUpcomingFeature("MemberImportVisibility"),  // SE-0444
  .enableUpcomingFeature("NonisolatedNonsendingByDefault"),  // SE-0461
  .enableUpcomingFeature("InferIsolatedConformances"),  // SE-0470
  .enableUpcomingFeature("ImmutableWeakCaptures"),  // SE-0481
  .strictMemorySafety(),  // SE-0458
  .treatAllWarnings(as: .error),  // SE-0443
]

/// The stages in order, each of which may import only earlier ones.
///
/// Stages after Cluster, except Checks, do not import Profile: they use the decisions that Cluster made from it.
let text: [Target.Dependency] = ["Text", "Diagnostics"]
let facts: [Target.Dependency] = text + ["YAML", "Catalog"]
let cluster: [Target.Dependency] = facts + ["Services", "Cluster"]
let compose: [Target.Dependency] = cluster + ["Compose"]
let bootstrap: [Target.Dependency] = compose + ["Bootstrap"]
let delivery: [Target.Dependency] = bootstrap + ["Delivery"]
let state: [Target.Dependency] = delivery + ["State"]
let rendering: [Target.Dependency] = state + ["Checks", "Change", "Operations", "Pages", "Rendering"]
/// The operator knows a cluster only by its stored description.
let operating: [Target.Dependency] =
  facts + ["Platform", "Cluster", "Bootstrap", "Delivery", "Operations", "State", "AWS"]
/// For the tests that run the executable.
let commandTesting: [Target.Dependency] = rendering + ["kafka-cloud-init", "TestSupport"]

let package = Package(
  name: "kafka-cloud-init",
  platforms: [.macOS(.v15)],
  products: [.executable(name: "kafka-cloud-init", targets: ["kafka-cloud-init"])],
  targets: [
    .plugin(name: "EmbedFiles", capability: .buildTool(), exclude: ["generate.sh"]),

    // Support knows nothing about Kafka or AWS.
    .systemLibrary(
      name: "CLibYAML",
      path: "Sources/Support/CLibYAML",
      pkgConfig: "yaml-0.1",
      providers: [.apt(["libyaml-dev"]), .brew(["libyaml"])]
    ),
    .systemLibrary(
      name: "CZlib",
      path: "Sources/Support/CZlib",
      pkgConfig: "zlib",
      providers: [.apt(["zlib1g-dev"]), .brew(["zlib"])]
    ),
    .systemLibrary(
      name: "CZopfli",
      path: "Sources/Support/CZopfli",
      providers: [.apt(["libzopfli-dev"]), .brew(["zopfli"])]
    ),
    .systemLibrary(name: "CLinux", path: "Sources/Support/CLinux"),
    .target(name: "CVersion", path: "Sources/Support/CVersion"),
    .target(name: "Text", path: "Sources/Support/Text"),
    .target(name: "Diagnostics", dependencies: ["Text"], path: "Sources/Support/Diagnostics"),
    .target(name: "YAML", dependencies: text + ["CLibYAML"], path: "Sources/Support/YAML"),
    .target(name: "Arguments", dependencies: text, path: "Sources/Support/Arguments"),
    .target(name: "Platform", dependencies: ["Text"], path: "Sources/Support/Platform"),

    // Generator turns a profile into user-data.
    .target(
      name: "Catalog",
      dependencies: text,
      path: "Sources/Generator/Catalog",
      exclude: ["Tables"],
      plugins: ["EmbedFiles"]
    ),
    .target(name: "Services", dependencies: facts, path: "Sources/Generator/Services"),
    .target(name: "Profile", dependencies: facts, path: "Sources/Generator/Profile"),
    .target(name: "Cluster", dependencies: facts + ["Profile", "Services"], path: "Sources/Generator/Cluster"),
    .target(name: "Compose", dependencies: cluster, path: "Sources/Generator/Compose"),
    .target(
      name: "Bootstrap",
      dependencies: compose + ["CZlib", "CZopfli"],
      path: "Sources/Generator/Bootstrap",
      exclude: ["Steps", "Units"],
      plugins: ["EmbedFiles"]
    ),

    // Checks finds mistakes in what the generator has made of a profile.
    .target(name: "Checks", dependencies: compose + ["Profile"]),

    // Launch delivers the user-data to EC2.
    .target(name: "Delivery", dependencies: bootstrap, path: "Sources/Launch/Delivery"),
    .target(name: "Pages", dependencies: delivery, path: "Sources/Launch/Pages", plugins: ["EmbedFiles"]),

    // Change plans what a new rendering does to a running cluster.
    .target(name: "State", dependencies: delivery, path: "Sources/Change/State"),
    .target(name: "Change", dependencies: state + ["Checks"], path: "Sources/Change/Change"),

    // Operate acts on a cluster.
    .target(
      name: "Operations",
      dependencies: delivery,
      path: "Sources/Operate/Operations",
      exclude: ["OnNode", "cluster.sh", "variables.sh"],
      plugins: ["EmbedFiles"]
    ),
    .target(name: "Verification", dependencies: cluster + ["Platform"], path: "Sources/Operate/Verification"),
    .target(name: "AWS", dependencies: text + ["YAML", "Platform"], path: "Sources/Operate/AWS"),
    .target(name: "Operator", dependencies: operating, path: "Sources/Operate/Operator"),

    .target(name: "Rendering", dependencies: state + ["Checks", "Change", "Operations", "Pages"]),
    .executableTarget(
      name: "kafka-cloud-init",
      dependencies: rendering + ["Profile", "Verification", "Operator", "Arguments", "Platform", "CLinux", "CVersion"],
      plugins: ["EmbedFiles"]
    ),

    .systemLibrary(name: "CSpawn", path: "Tests/TestSupport/CSpawn"),
    .testTarget(
      name: "TestSupport",
      dependencies: rendering + ["CSpawn", "Profile"],
      path: "Tests/TestSupport",
      exclude: ["CSpawn", "ReleaseParser.java", "merge_edit.py", "release_parser.py"]
    ),
    .testTarget(name: "TextTests", dependencies: ["Text", "TestSupport"]),
    .testTarget(name: "DiagnosticsTests", dependencies: text + ["TestSupport"]),
    .testTarget(name: "YAMLTests", dependencies: text + ["YAML", "TestSupport"]),
    .testTarget(
      name: "BootstrapTests",
      dependencies: rendering + ["Operator", "TestSupport"],
      exclude: ["Commands", "machine.sh", "network.py"]
    ),
    .testTarget(name: "CatalogTests", dependencies: facts + ["TestSupport"]),
    .testTarget(name: "ServicesTests", dependencies: facts + ["Services", "TestSupport"]),
    .testTarget(name: "ProfileTests", dependencies: facts + ["Profile", "TestSupport"]),
    .testTarget(name: "ClusterTests", dependencies: cluster + ["Checks", "TestSupport"]),
    .testTarget(name: "ComposeTests", dependencies: compose + ["TestSupport"]),
    // It has no TestSupport, which imports every stage.
    .testTarget(name: "GeneratorTests", dependencies: bootstrap),
    .testTarget(name: "ChangeTests", dependencies: rendering + ["TestSupport"]),
    .testTarget(name: "RenderingTests", dependencies: rendering + ["TestSupport"]),
    .testTarget(name: "VerificationTests", dependencies: cluster + ["Platform", "Verification", "TestSupport"]),
    .testTarget(name: "PlatformTests", dependencies: ["Platform", "TestSupport"]),
    .testTarget(
      name: "OperatorTests",
      dependencies: operating + ["Operator", "TestSupport"],
      exclude: ["operator-1.json", "operator-2.json"]
    ),
    .testTarget(name: "ArgumentsTests", dependencies: text + ["Arguments", "TestSupport"]),
    .testTarget(name: "DeliveryTests", dependencies: commandTesting),
    .testTarget(name: "PagesTests", dependencies: commandTesting),
    .testTarget(name: "CommandTests", dependencies: commandTesting),
  ]
)

/// The target SlowNAME, in Tests/Slow/NAME.
func slow(_ name: String, dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
  .testTarget(name: "Slow\(name)", dependencies: dependencies, path: "Tests/Slow/\(name)", exclude: exclude)
}

// SwiftPM links all test targets into one executable, so only the manifest can save `make test` from compiling these.
if Context.environment["FAST_TESTS_ONLY"] == nil {
  package.targets += [
    slow("BootstrapTests", dependencies: ["BootstrapTests"], exclude: ["Sweep"]),
    slow("CatalogTests", dependencies: facts + ["TestSupport"], exclude: ["instance_types.py"]),
    slow("ComposeTests", dependencies: ["ComposeTests"]),
    slow(
      "DeliveryTests",
      dependencies: commandTesting,
      exclude: ["node-calls.sh", "replaced.py", "single-module.tf.json"]
    ),
    slow("PagesTests", dependencies: commandTesting, exclude: ["page.py"]),
    slow(
      "OperationsTests",
      dependencies: commandTesting,
      exclude: ["check_scripts.py", "procedures.sh", "shared-account.sh", "stop.sh", "tunnel.sh"]
    ),
    slow(
      "CommandTests",
      dependencies: ["CommandTests"],
      exclude: [
        "Documentation/inspect-launch.sh", "Documentation/launch.sh", "Documentation/node_settings.py",
        "Documentation/pull-request.sh", "Documentation/stand-ins.sh", "Documentation/steps-03a110c.txt",
        "Documentation/steps-be3485d.txt", "Files/node_files.py",
      ]
    ),
  ]
}

/// A module compiles faster as a whole, because each batch of its files would repeat the work on declarations and macros.
let wholeModule: [String] = [
  "-whole-module-optimization", "-disable-batch-mode", "-no-emit-module-separately-wmo", "-num-threads", "2",
]

for target in package.targets where ![.system, .plugin].contains(target.type) && target.name != "CVersion" {
  target.swiftSettings = settings + [.unsafeFlags(wholeModule, .when(configuration: .debug))]
}

// Every stage processes text with these modules. Unoptimized, they would dominate the time of the tests.
for target in package.targets where ["Text", "YAML"].contains(target.name) {
  target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
}

// On Linux, SwiftPM looks for XCTest cases in the index of each test module, and fails without it. Scripts/build disables the
// index, so it names the store for these modules.
if let store = Context.environment["TEST_INDEX_STORE"] {
  for target in package.targets where target.isTest {
    target.swiftSettings?.append(.unsafeFlags(["-index-store-path", store, "-index-ignore-system-modules"]))
  }
}
