import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

/** This file checks that Prometheus can parse the queries. test/repository/deploy checks that Signalman exports their metrics. */
test("Prometheus can parse every query of the dashboard", () => {
  const file = join(import.meta.dirname, "../../../deploy/chart/files/dashboard.json");
  const { panels } = JSON.parse(readFileSync(file, "utf8")) as { panels: readonly { targets: readonly { expr: string }[] }[] };
  const queries = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr.replaceAll("$__rate_interval", "1m")));
  const folder = mkdtempSync(join(tmpdir(), "signalman-dashboard-"));
  try {
    const rules = queries.map((expr, index) => ({ record: `panel_${index}`, expr }));
    // JSON is YAML.
    writeFileSync(join(folder, "rules.json"), JSON.stringify({ groups: [{ name: "dashboard", rules }] }));
    const said = execFileSync(process.env["PROMTOOL"] ?? "promtool", ["check", "rules", join(folder, "rules.json")], {
      encoding: "utf8",
    });
    expect(said).toContain(`SUCCESS: ${queries.length} rules found`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
