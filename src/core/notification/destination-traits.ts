/**
 * How streams to a type of destination behave (core/delivery). It decides what is stored, asked and told; what is written where is the business of
 * `apply` in src/destinations/.
 */
export interface DestinationTraits {
  /** It marks each commit with a state that stands until it is closed: what is replaced, or reported no longer, is told its fate. */
  readonly marksCommits: boolean;
  /** Its last success says what is deployed, and not only what became of a commit: it ends where nothing is deployed any more. */
  readonly showsEnvironment: boolean;
  /** Its first word about a commit leaves at once: who waits for the commit sees that it is known. Without, a rollout is shown as under way once it lasts. */
  readonly announcesCommits: boolean;
  /** Whether a change of the text beside the state is told too, counts of clusters: as it happens, or now and then, where each change is a write for every pull request. */
  readonly followsText: "closely" | "loosely" | "never";
  /**
   * Nobody can ask its receiver what it got. What was sent is repeated to the byte under the same id, so the very message is stored before it leaves;
   * with the others the commit and the event are enough, and a coarse intent covers the outcome to come.
   */
  readonly repeatsMessage: boolean;
  /** It shows a row of a pull request's comment, which is kept with the stream. */
  readonly keepsRow: boolean;
  /** An outcome says which pull requests came in with it: history is asked for them. */
  readonly namesPullRequests: boolean;
}
