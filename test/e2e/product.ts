import { resolve } from "node:path";
import { ProductProcess } from "../../simulator/product-process.ts";

const root = resolve(import.meta.dirname, "../..");

export interface ProductOptions {
  readonly kubeconfigPath: string;
  readonly gitHubUrl: string;
  readonly gitHubToken: string;
  /** Authenticates to GitHub as this App, instead of with the token. */
  readonly app?: { readonly id: number; readonly privateKey: string };
  /** Shared by the successive containers of one Pod; "" for a standalone process. */
  readonly podUid: string;
  /** Additional flags of `run`. */
  readonly flags?: readonly string[] | undefined;
  /** Additional environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** The program that starts Signalman, instead of this clone's `bin/signalman`. */
  readonly program?: string | undefined;
}

/** Starts the product as from a clone. `ready` gives the result of the start; the process may be killed before that. */
export function startProduct(options: ProductOptions): ProductProcess {
  const { kubeconfigPath, gitHubUrl, gitHubToken, podUid, env = {}, app, program = resolve(root, "bin/signalman") } = options;
  const product = new ProductProcess({
    program,
    args: [
      app === undefined ? "--no-app" : "--port=0",
      "--allow-egress=127.0.0.0/8",
      "--ops-port=0",
      "--host=127.0.0.1",
      "--namespace=signalman",
      ...(options.flags ?? []),
    ],
    env: {
      KUBECONFIG: kubeconfigPath,
      GITHUB_API_URL: gitHubUrl,
      ...(app === undefined
        ? { GITHUB_TOKEN: gitHubToken }
        : { APP_ID: String(app.id), PRIVATE_KEY: app.privateKey, WEBHOOK_SECRET: "e2e-secret" }),
      ...(podUid === "" ? {} : { POD_UID: podUid }),
      ...env,
    },
  });
  product.start().catch(() => {});
  return product;
}
