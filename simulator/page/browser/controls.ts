import type { DemoView } from "../demo-view.ts";

/** Connects the buttons. If an action is not possible now, the reason appears below them. */
export function connectControls(): void {
  for (const button of buttons()) button.addEventListener("click", () => void press(button));
}

/** Updates the buttons' labels in place, so that the focus is kept. */
export function updateControls({ world, clusters, fleet }: DemoView): void {
  const systems = new Map([
    ["gitHub", { name: "GitHub", isOnline: world.isGitHubUp }],
    ["receiver", { name: "the webhook receiver", isOnline: world.isReceiverUp }],
    ...clusters.map(({ name, state }) => [`cluster-${name}`, { name, isOnline: state !== "offline" }] as const),
  ]);
  const names: Record<string, string> = {
    breakOrFix: world.isBroken ? "Push a fix" : "Push a broken commit",
    rollBack: fleet.pinnedTo === "" ? "Roll back one commit" : "Undo the rollback",
    crash: world.pid === 0 ? "Signalman is down" : "Crash Signalman",
  };
  for (const button of buttons()) {
    const act = button.dataset["act"] ?? "";
    const system = systems.get(act);
    button.classList.toggle("offline", system?.isOnline === false);
    const name = system ? (system.isOnline ? `Take ${system.name} offline` : `Bring ${system.name} online`) : names[act];
    if (name !== undefined && button.textContent !== name) button.textContent = name;
  }
}

function buttons(): readonly HTMLButtonElement[] {
  return [...document.querySelectorAll<HTMLButtonElement>("button[data-act]")];
}

async function press(button: HTMLButtonElement): Promise<void> {
  if (button.getAttribute("aria-busy") === "true") return;
  button.setAttribute("aria-busy", "true");
  try {
    const response = await fetch(`/acts/${button.dataset["act"]}`, { method: "POST", signal: AbortSignal.timeout(30_000) });
    say(await response.text());
  } catch {
    say("The demo is not responding. Is it still running?");
  } finally {
    button.removeAttribute("aria-busy");
  }
}

function say(text: string): void {
  const place = document.getElementById("answer");
  if (place !== null) place.textContent = text;
}
