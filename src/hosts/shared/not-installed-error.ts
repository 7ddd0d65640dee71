/** This repository cannot be accessed on GitHub: the App is not installed there, or there is neither an App nor a token. */
export class NotInstalledError extends Error {
  readonly code = "NotInstalled";
}
