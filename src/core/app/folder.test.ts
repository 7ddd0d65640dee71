import { expect, test } from "vitest";
import { computeBundleName } from "../fleet/bundle-name.ts";
import { createNameShortener } from "./folder.ts";

test.each([
  ["", "house", "house"],
  ["apps", "house-apps", "apps"],
  ["apps/media/radio", "house-apps-media-radio", "media-radio"],
  ["apps/Cert_Manager", "house-apps-cert-manager-1b4540d6", "cert-manager"],
  [
    "apps/monitoring/exporters/weather-station-on-the-roof",
    "house-apps-monitoring-exporters-weather-station-c219e",
    "monitoring-exporters-weather-station",
  ],
])("the folder %j is the Bundle %s", (folder, name, shortName) => {
  expect([computeBundleName("house", folder), createNameShortener({ name: "house", folders: ["apps"] })(name)]).toEqual([
    name,
    shortName,
  ]);
});
