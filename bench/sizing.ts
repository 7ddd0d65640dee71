/** The measures that a user needs to size Signalman, each with its row's text in the manual. All others are for maintainers. */
export const sizingRows: readonly { readonly figure: string; readonly what: string; readonly label: string }[] = [
  { figure: "start", what: "RSS, idle", label: "memory with no GitRepos" },
  { figure: "burst", what: "RSS after the burst", label: "memory with 1,000 GitRepos, after all of them changed at once" },
  { figure: "growth", what: "RSS at 5,000", label: "memory with 5,000 BundleDeployments" },
  { figure: "growth", what: "RSS at 50,000", label: "memory with 50,000 BundleDeployments" },
  { figure: "scale", what: "RSS after the rollout", label: "memory after a rollout to 25,000 BundleDeployments at once" },
  { figure: "most-bundles", what: "RSS of `board`", label: "memory of the board with 1,500 apps" },
  { figure: "scale", what: "CPU an event", label: "CPU time for one change of a BundleDeployment" },
  { figure: "burst", what: "CPU a message", label: "CPU time for one message, in a burst of 1,000" },
  { figure: "most-bundles", what: "CPU of the rollout", label: "CPU time for one commit of a GitRepo with 1,500 bundles" },
  {
    figure: "most-bundles",
    what: "the three Deliveries",
    label: "Deliveries of that GitRepo, for a status, a comment and a history",
  },
  { figure: "most-bundles", what: "the RolloutHistory", label: "RolloutHistory of that GitRepo" },
];
