import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import { treeOfFiles } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { apps, type Folder } from "./story.ts";

/** The files of a story's repository, and how they behave on the clusters. */

/** The lines of a tree, each as `<path> <line>`. No file has a line twice. */
export type Markers = ReadonlySet<string>;

export const firstFiles: Files = {
  "README.md": "# Shop\n",
  ...Object.fromEntries(apps.map((app) => [`${app}/fleet.yaml`, "{}\n"])),
  ...Object.fromEntries(apps.map((app) => [deploymentPath(app), deployment(app, "first")])),
};

export function deploymentPath(app: string): string {
  return `${app}/deployment.yaml`;
}

export function deployment(app: string, image: string): string {
  return `kind: Deployment\nname: ${app}\nimage: ${image}\nreplicas: 2\n`;
}

export function pathOf(folder: Folder, name: string): string {
  if (folder === "README") return "README.md";
  return `${folder}/${name}.${folder === "docs" ? "md" : "yaml"}`;
}

/** Only the last line can be broken, so an undo of that line fixes the file. */
export function manifest(name: string, lastLine = `uses: ${name}`): string {
  return `kind: ConfigMap\nname: ${name}\n${lastLine}\n`;
}

export function markersOf(files: ReadonlyMap<string, string>): Markers {
  return new Set(
    [...files].flatMap(([path, text]) =>
      text
        .trimEnd()
        .split("\n")
        .map((line) => `${path} ${line}`),
    ),
  );
}

export function pathIn(marker: string): string {
  return marker.slice(0, marker.indexOf(" "));
}

export function below(app: string, markers: Iterable<string>): readonly string[] {
  return [...markers].filter((it) => it.startsWith(`${app}/`));
}

/** The names that begin with "broken-", are used or given as an image, and that no line provides. */
export function faultsIn(markers: Iterable<string>): readonly string[] {
  const lines = [...markers];
  const used = lines.flatMap((it) => / (?:uses|image): (broken-\S+)$/.exec(it)?.[1] ?? []);
  return used.filter((name) => !lines.some((it) => it.endsWith(` provides: ${name}`)));
}

export function isBroken(markers: Iterable<string>): boolean {
  return faultsIn(markers).length > 0;
}

/** No cluster can apply a folder with a fault. */
export function bundlesOf(files: ReadonlyMap<string, string>): FleetTree {
  const markers = markersOf(files);
  return new Map(
    [...treeOfFiles(files)].map(([app, bundle]) => {
      const [fault] = faultsIn(below(app, markers));
      const outcome = { kind: "applyFails", message: `admission webhook denied the request: ${fault} not found` } as const;
      return [app, fault === undefined ? bundle : { ...bundle, outcome }];
    }),
  );
}
