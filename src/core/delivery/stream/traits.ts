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
/** Of a stream that was restored and has no rule yet: nothing is done about it. */
const unknownType: DestinationTraits = { ...webhook, repeatsMessage: false, namesPullRequests: false };

/** How streams to a type of destination behave; "" where the type is not known (yet). */
export function traitsOf(type: DestinationConfig["type"] | ""): DestinationTraits {
  if (type === "") return unknownType;
  return type === "webhook" ? webhook : gitHubTypes[type].traits;
}
