import { hostKinds, type DestinationConfig, isHostKind } from "./kinds.ts";
import type { DestinationTraits } from "./destination-traits.ts";

const webhook: DestinationTraits = {
  marksCommits: false,
  showsEnvironment: false,
  announcesCommits: false,
  followsText: "never",
  repeatsMessage: true,
  keepsRow: false,
  namesPullRequests: true,
};
const history: DestinationTraits = { ...webhook, followsText: "rarely", repeatsMessage: false, keepsRollouts: true };
const ownTraits = { webhook, history };
/** For a restored stream that has no rule yet: every trait is off. */
const unknownType: DestinationTraits = { ...webhook, repeatsMessage: false, namesPullRequests: false };

/** Returns the behaviour of a type of destination. `type` is "" if it is not known yet. */
export function traitsOf(type: DestinationConfig["type"] | ""): DestinationTraits {
  if (type === "") return unknownType;
  return isHostKind(type) ? hostKinds[type].traits : ownTraits[type];
}
