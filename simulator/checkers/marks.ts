import { contexts, inPlace, teamContext } from "./contexts.ts";
import type { ObservedNotification, ObservedWorld } from "./observed-world.ts";
import { teamName } from "../simulation/simulated-team.ts";

/** A destination that marks commits. */
export interface Marks {
  readonly destination: string;
  /** The current name of the destination's marks. */
  readonly nameOf: (gitRepo: string) => string;
  /** All names that the marks ever had, beginning with the original name. */
  readonly namesOf: (gitRepo: string) => readonly string[];
}

/** A Notification's destinations that mark commits, except removed ones and those whose context another destination holds. */
export function marksOf({ notification }: ObservedWorld, { name, forms }: ObservedNotification): readonly Marks[] {
  const all = Object.entries(name === teamName ? { mark: teamContext } : contexts);
  return all.flatMap(([destination, nameAtFirst]): Marks[] => {
    const { isThere, place } = forms.now(destination);
    const places = [...new Set(forms.ever(destination).map((it) => it.place))];
    const nameOf = (gitRepo: string) => inPlace(nameAtFirst(gitRepo), place);
    const namesOf = (gitRepo: string) => places.map((it) => inPlace(nameAtFirst(gitRepo), it));
    const holder = notification.forms.now("status");
    const isHeld = destination === "mark" && place !== "" && notification.isThere && holder.isThere && holder.place === place;
    return isThere && !isHeld ? [{ destination, nameOf, namesOf }] : [];
  });
}
