import { gitHubTypes } from "../../notification/github/git-hub-types.ts";
import type { DestinationTraits } from "../../notification/destination-traits.ts";
import type { DestinationConfig } from "../../notification/rule.ts";

const webhook: DestinationTraits = {
  marksCommits: false,
  showsEnvironment: false,
  announcesCommits: false,
  followsText: "never",
  repeatsMessage: true,
  keepsRow: false,
  namesPullRequests: true,
};
/** For a restored stream that has no rule yet: every trait is off. */
const unknownType: DestinationTraits = { ...webhook, repeatsMessage: false, namesPullRequests: false };

/** Returns the behaviour of a type of destination. `type` is "" if it is not known yet. */
export function traitsOf(type: DestinationConfig["type"] | ""): DestinationTraits {
  if (type === "") return unknownType;
  return type === "webhook" ? webhook : gitHubTypes[type].traits;
}
