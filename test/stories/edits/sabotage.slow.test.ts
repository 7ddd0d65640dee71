import { test } from "vitest";
import type { HttpRequest } from "../../../src/http/request.ts";
import { expectFound } from "../random/sabotage.ts";
import { defaultName } from "./configuration.ts";
import { minuteMs } from "./history.ts";
import { playEdits } from "./play-edits.ts";
import type { EditedWorld } from "./world.ts";

/** Signalman gets the spec that `change` returns. */
function interceptEdits({ stage }: EditedWorld, change: (spec: object, name: string) => object): void {
  const apply = stage.applyNotification.bind(stage);
  stage.applyNotification = (name, spec, namespace) => apply(name, change(spec, name), namespace);
}

/** The pager gets the request that `change` returns. */
function interceptRequests({ stage }: EditedWorld, change: (request: HttpRequest) => HttpRequest): void {
  const { receiver } = stage;
  stage.receiver = (request, take) => receiver(change(request), take);
}

function suspendAfterTypo(world: EditedWorld): void {
  interceptEdits(world, (spec) => (/prodcution|pagerdutty/.test(JSON.stringify(spec)) ? { ...spec, suspend: true } : spec));
}

function ignoreOverrides(world: EditedWorld): void {
  interceptEdits(world, (spec, name) => (name === defaultName ? spec : { ...spec, gitRepos: { names: ["none"] } }));
}

function ignoreSuspend(world: EditedWorld): void {
  interceptEdits(world, (spec) => ({ ...spec, suspend: false }));
}

function cacheSecrets(world: EditedWorld): void {
  const { stage } = world;
  const read = stage.readSecret!;
  const cache = new Map<string, { value: string; ms: number }>();
  stage.readSecret = ({ name }) => {
    const isStale = (cache.get(name)?.ms ?? 0) < world.nowMs - 30 * minuteMs;
    if (isStale) cache.set(name, { value: read({ name }), ms: world.nowMs });
    return cache.get(name)!.value;
  };
}

function reopenAlertsAfterEdit(world: EditedWorld): void {
  interceptEdits(world, (spec) => {
    const { events } = world.pager;
    for (const last of new Map(events.map((it) => [`${it.receiver} ${it.key}`, it])).values())
      if (last.action === "trigger")
        events.push({ ...last, ms: world.nowMs, action: "resolve" }, { ...last, ms: world.nowMs + 1 });
    return spec;
  });
}

function resolveAtCurrentUrl(world: EditedWorld): void {
  let current: string | undefined;
  interceptEdits(world, (spec, name) => {
    if (name === defaultName) current = /https:[^"]+/.exec(JSON.stringify(Reflect.get(spec, "destinations")))?.[0];
    return spec;
  });
  interceptRequests(world, (request) =>
    request.body.includes('"resolve"') ? { ...request, url: current ?? request.url } : request,
  );
}

test.each([
  ["a typo turns the pager off", suspendAfterTypo, /^lost page/, 7],
  ["a corrected Secret is read half an hour late", cacheSecrets, /^late page/, 35],
  ["an edit opens each alert again", reopenAlertsAfterEdit, /^repeated page/, 2],
  ["an override has no effect", ignoreOverrides, /^stray page/, 9],
  ["a suspended pager still pages", ignoreSuspend, /^page while suspended/, 3],
  ["an edit resolves each alert", reopenAlertsAfterEdit, /^early resolve/, 2],
  ["a resolve goes to the default's current URL", resolveAtCurrentUrl, /^open alert/, 5],
])("sabotage: it is detected if %s", (_, sabotage, finding, first) =>
  expectFound(finding, (seed) => playEdits(seed, { sabotage }), first),
);
