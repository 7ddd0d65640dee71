import { hostKinds, type DestinationConfig, isHostKind } from "./kinds.ts";
import { type DestinationTraits, noTraits } from "./destination-traits.ts";

const webhook: DestinationTraits = { ...noTraits, repeatsMessage: true, namesPullRequests: true };
const history: DestinationTraits = { ...noTraits, followsText: "rarely", namesPullRequests: true, keepsRollouts: true };
const ownTraits = { webhook, history };

/** Returns the behaviour of a type of destination. `type` is "" for a restored stream that has no rule yet. */
export function getDestinationTraits(type: DestinationConfig["type"] | ""): DestinationTraits {
  if (type === "") return noTraits;
  return isHostKind(type) ? hostKinds[type].traits : ownTraits[type];
}
