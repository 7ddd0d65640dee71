import { shell } from "./cluster.ts";

/** The first release and the latest. Their manifests and images come from git, so a shallow clone skips their tests. */
export const first = "de42d83";
export const latest = "6f65138b";
export const isKnown =
  (await shell(`git cat-file -e ${first}^{commit} && git cat-file -e ${latest}^{commit} && echo known || true`)) !== "";
export const imageOf = (release: string) => `registry.example.com/signalman:release-${release}`;
