/** What the name of a bundle's app depends on. */
export interface NamedBundle {
  readonly releaseName: string | undefined;
  /** See `shortNaming`. */
  readonly shortName: string;
  /** Is asked only if another bundle wants the same name. */
  readonly clusters: () => readonly string[];
}

/**
 * Returns a function that names one of a GitRepo's bundles: by its release, or else by its folder. Two apps can each have a release
 * "postgres". Only on other clusters is that the same app again.
 */
export function bundleNaming<Bundle>(
  bundles: Iterable<Bundle>,
  read: (bundle: Bundle) => NamedBundle,
): (bundle: Bundle) => string {
  const wanted = ({ releaseName, shortName }: NamedBundle) => releaseName ?? shortName;
  const shareCluster = (same: readonly NamedBundle[]) => {
    const clusters = same.flatMap((it) => [...new Set(it.clusters())]);
    return new Set(clusters).size < clusters.length;
  };
  const holders = [...Map.groupBy([...bundles].map(read), wanted)];
  const ambiguous = new Set(holders.filter(([, same]) => same.length > 1 && shareCluster(same)).map(([name]) => name));
  return (bundle) => {
    const named = read(bundle);
    return ambiguous.has(wanted(named)) ? named.shortName : wanted(named);
  };
}
