import type { DemoView } from "../demo-view.ts";

/** Connects the buttons. If an action is not possible now, the reason appears below them. */
export function connectControls(): void {
  for (const button of buttons()) button.addEventListener("click", () => void press(button));
}

/** Updates the buttons' labels and switches in place, so that the focus is kept. */
export function updateControls({ world, clusters, fleet }: DemoView): void {
  const switches: Record<string, boolean> = { gitHub: world.isGitHubUp, receiver: world.isReceiverUp };
  for (const { name, state } of clusters) switches[`cluster-${name}`] = state !== "offline";
  const names: Record<string, string> = {
    breakOrFix: world.isBroken ? "Fix the bundle" : "Break a bundle",
    rollBack: fleet.pinnedTo === "" ? "Roll back" : "Follow main again",
    crash: world.pid === 0 ? "Signalman is down" : "Crash Signalman",
  };
  for (const button of buttons()) {
    const act = button.dataset["act"] ?? "";
    const isOn = switches[act];
    if (isOn !== undefined) button.setAttribute("aria-checked", String(isOn));
    const name = names[act];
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
    say("The demo does not answer. Is it still running?");
  } finally {
    button.removeAttribute("aria-busy");
  }
}

function say(text: string): void {
  const place = document.getElementById("answer");
  if (place !== null) place.textContent = text;
}
