import type { DemoWorld } from "../demo-world.ts";
import type { ProductProcess } from "../product-process.ts";
import { Chronicle } from "./chronicle.ts";
import { demoActs } from "./demo-acts.ts";
import { observeDemo } from "./observe-demo.ts";
import { startPageServer } from "./page-server.ts";

export interface DemoPageOptions {
  readonly world: DemoWorld;
  readonly product: ProductProcess;
  /** 0 picks a free port. */
  readonly port: number;
  /** Returns the current output of `signalman explain`. */
  readonly explain: () => Promise<string>;
  readonly boardUrl: string;
  /** Called when the user presses a button. */
  readonly onAct: () => void;
}

export interface DemoPage {
  readonly url: string;
  /** Shows the title of the story's current step; null after the story has ended. */
  step(title: string | null): void;
  close(): Promise<void>;
}

/**
 * How often the explanation is refreshed while a page is open. Each refresh reads the whole cluster, like `signalman explain`.
 */
const explainEveryMs = 500;

/** Starts the demo's page, which watches the world from now on and serves its state. */
export async function startDemoPage({ world, product, port, explain, boardUrl, onAct }: DemoPageOptions): Promise<DemoPage> {
  const chronicle = new Chronicle(world, product);
  const startMs = world.gitHub.now();
  let step: string | null = null;
  let explanation = "";
  let explaining: Promise<void> = Promise.resolve();
  const server = await startPageServer({
    port,
    view: () => observeDemo({ world, chronicle, product, startMs, step, explanation, boardUrl }),
    acts: demoActs({ world, product }),
    onAct,
  });
  const explainAgain = async () => {
    const text = await explain();
    if (text === explanation) return;
    explanation = text;
    server.changed();
  };
  let isExplaining = false;
  const timer = setInterval(() => {
    if (server.viewers === 0 || isExplaining) return;
    isExplaining = true;
    explaining = explainAgain().finally(() => (isExplaining = false));
  }, explainEveryMs);
  const endings = [world.onChange(() => server.changed()), product.onChange(() => server.changed())];
  return {
    url: server.url,
    step: (title) => {
      step = title;
      server.changed();
    },
    close: async () => {
      clearInterval(timer);
      for (const end of endings) end();
      chronicle.stop();
      await Promise.all([server.close(), explaining]);
    },
  };
}
