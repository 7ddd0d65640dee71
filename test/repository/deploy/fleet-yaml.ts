import { parse } from "yaml";
import { markedYaml } from "../docs/markdown.ts";

interface FleetYaml {
  readonly defaultNamespace: string;
  readonly helm: {
    readonly releaseName: string;
    readonly repo: string;
    readonly version: string;
    readonly timeoutSeconds?: number;
    readonly values: { readonly notifications: readonly object[] };
  };
}

/** The `fleet.yaml` that the guide shows. */
export const fleetYaml = parse(markedYaml("fleet")) as FleetYaml;
