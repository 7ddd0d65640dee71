/**
 * The behaviour of streams to one type of destination. From these traits the core decides what to store, query and send. The
 * writing itself is done by `apply` in src/destinations/.
 */
export interface DestinationTraits {
  /** The destination puts a lasting mark on each commit, so a commit that is replaced or no longer reported must get its result. */
  readonly marksCommits: boolean;
  /** The last success stands for the current deployment, not only for a commit's result. It ends if nothing is deployed. */
  readonly showsEnvironment: boolean;
  /**
   * The first message about a commit is sent at once, so users see that the commit was noticed. If false, a rollout is shown as
   * in progress only after it has lasted a while.
   */
  readonly announcesCommits: boolean;
  /**
   * How often updates are sent if only the text changes, such as counts of clusters. "closely": as it happens. "loosely":
   * occasionally, for expensive updates such as a write for every pull request. "rarely": the text has no counts, so each change
   * is sent.
   */
  readonly followsText: "closely" | "loosely" | "rarely" | "never";
  /**
   * The receiver cannot be queried for the messages that it has received. A retry sends the same bytes under the same id, so the
   * whole message is stored before it is sent. Other destinations store only the commit and the event, and one stored intent also
   * covers the commit's future outcome.
   */
  readonly repeatsMessage: boolean;
  /** The destination shows a row in a pull request's comment. The row is kept with the stream. */
  readonly keepsRow: boolean;
  /** An outcome lists the pull requests that came in with the commit, which needs git history. */
  readonly namesPullRequests: boolean;
  /** The default for `unchanged` is "skip", because a report implies that something was deployed. */
  readonly skipsUnchanged?: true;
  /**
   * The destination keeps a record of the rollouts. So it is also sent what runs when a GitRepo is first seen, the gate's time,
   * and the removal of each target. It ignores a repeated message, so an acknowledgement need not be stored soon.
   */
  readonly keepsRollouts?: true;
}

/** Every trait is off. A destination starts from this, and names the traits that it has. */
export const noTraits: DestinationTraits = {
  marksCommits: false,
  showsEnvironment: false,
  announcesCommits: false,
  followsText: "never",
  repeatsMessage: false,
  keepsRow: false,
  namesPullRequests: false,
};
