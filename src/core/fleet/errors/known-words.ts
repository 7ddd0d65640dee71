/**
 * The words of the errors of Kubernetes' validation, Helm anchor and Fleet, in lower case. There are too many sentences to list them, and
 * each CRD adds its own, but they are made of few words. A password, a key or an address is none of them.
 */
const words = `
a able about above absolute accepted access account active activedeadlineseconds actual add added additional additions address
addresses admission affinity after again against agent aggregate aggregationrule all allocate allocated allocation allow allowed
allowedtargetnamespaceselector allowprivilegeescalation alpha-numeric alphabetic alphabetical alphanumeric alphanumerical
already also always ambiguous an anchor and annotation annotations another any api apigroup apiresource apis apiversion
apiversions apparmor apparmorprofile applied apply applying approved are arguments array as ascii assigned associative at atomic
attempting authentication authority authorization auto-generated availability available averagevalue back back-off backend
backends backoff backofflimitperindex backslash backsteps base64 be been begin behind being between beyond bidirectional
binarydata binding bits block blocked body bool boolean both bound build bundle bundledeployment bundledeployments bundles but
by byte bytes call called calling can can't canceled cannot canonical capabilities capacity case certificate
certificatechainpath certificates change changed changes character characters chars chart check choose cidr claim claims class
cleaning cleared client clone closing cluster clusterip clusterroleselector clustertrustbundle clustertrustbundlename code
coerce colon commas commit complete completed completedindexes completion completions completiontime compute condition
conditions config configmap configmapkeyref configmapref configmaps configuration configured conflict conflicting conflicts
connect connection consecutive considered consist constraints contain contained container containerport containers contains
contents context continue control controller convert converted converting copied copy corrupt could couldn't count counter cpu
crashloopbackoff crashlooping crd crds create created createnamespace creation credentialbundlepath cronjob current
currentvolumeattributesclassname daemonset dash data datasetname datasetuuid datasourceref deadline decimal declared decode
decoding decrease decremented default defaulted defaultrequest defined delete deleted deleting deletion deletionpropagation
deletions deletiontimestamp denied dependencies dependent deploy deploying deployment depth desired details detection determine
dial did didn't different differs digit digits directly directory disable disabled disallowed discovery divisor dns dns-1035
dns-1123 dns-1123-label dnsconfig dnspolicy do document does doesn't doesnotexist domain domain-prefixed don't dots downstream
drift drivername dropped dry-run dryrun dual due duplicate duration during each effect either element elements empty emptydir
enable enabled encode end ending endpointnamespace endpoints ensure entity entries entry environment eof ephemeral equal
equalities errimagepull error errors escape etcdserver evaluate evaluating event exactly exceed exceeded except exclusive
execute executing execution exist existing exists expected expecting explicit expression extended external externally-accessible
externalname externaltrafficpolicy failed failedindexes failure false family feature fetch field fieldpath fieldref fields file
filekeyref files final finalizer finalizers find finding finished first float float64 flow follow followed following for
forbidden force forceconflicts form format found fragment from fulfilled fully function future gate generatename generation get
gets gitreporestrictions given gmsacredentialspec got graceperiodseconds greater group handled handler has hash have header
healthy helm helmop hiding hold hook hooks host hostip hostipc hostname hostnetwork hostpath hostpid hostprocess hosts hostusers
hpa http https hugepages hyphen hyphens i/o iana id identical identifier if ignore illegal image imagepullbackoff immutable
implemented imported in in-use including inclusive incompatible incremented indentation index indexed indexes indicated
indicator information ingress ingressclassname init initcontainer initcontainers initiatorname inline inlinevolumespec
inprogress input install installation installed instantiate instead insufficient int int32 int64 integer interface internal
interpret interval into invalid io ip ipblock ipfamily iqn is iscsi issued issuing it items its job jobs json keep key keypath
keys kib kind kubectl kubernetes kubeversion kustomize label labels labelselector large larger last latest leader leading least
length less letter limit limited limits line link-local linux list lists live loadbalancer local localhost logs long longer look
looking lookup loopback lower lowercase lun malformedyamlerror managed manager mandatory manifest many map mapped mapping
marshal match matched matches matching matchlabelkeys max maxexpirationseconds maxfailedindexes maximum maxlength maxsurge
maxunavailable may means memory merge message metadata method metric metrics min minavailable mindomains minimum minlength
minreadyseconds minreplicas minutes mirror mismatch mismatchlabelkeys missing mode modes modified more most mount
mountpropagation multicast multiple must mutable mutations mutually name named names nameserver nameservers namespace namespaced
namespaces needs negative neither nested netbios never new nil no node nodename nodeport nodes nodeselector nodeselectorterms
noexecute non non-apply non-empty non-increasing non-indexed non-init non-map non-negative non-nil non-null non-numeric
non-resource non-sidecar non-standard non-terminated non-zero none nonindexed nor not notin notready notreadyaddresses
notrequired now null number numeric object objects observed occurred octal of off offline old omit omits omitted on once one
onexitcodes only onpodconditions operation operations operator option optional optionally options or order ordered ordinals
original orphandependents os other out outdated output overcommitable overlap override owned owner ownership padded pair pairs
parameters parse parsing part partition parts patch patching path paths pathtype pattern peer pending per per-pod percent
percentage permitted persistentvolume persistentvolumeclaim persistentvolumeclaimretentionpolicy persistentvolumename
persistentvolumesource please pod pod-level podcidr podcidrs podfailurepolicy pods point pointer policies policy policytypes
populate port ports position positive post post-install post-rollback post-upgrade pre-install pre-rollback pre-upgrade
preconditions prefix present prevented previous previously primary printable privileged probe process processing profile
progress progressing propagation propagationpolicy properties property proposal provide provided providerid provisioner pull pvc
qos qualified quantities quantity quota quoted raft range rate ratio raw re-created reachability reached readinessprobes reading
readonly readwriteoncepod ready readyreplicas reason rebuild received reclaimpolicy reconcile reconciling recursion recycle
reference referenced references referencing refresh refreshing refused regex registry regular rejected relative release
releasing remove removed renamed render rendered rendering reordered replace replica replicas replicaset replicationcontroller
repo report request requested requests require required requirement requires reserved reset resize resized resizing resolve
resolved resource resourceclaimname resourceclaims resourceclaimtemplatename resourcefieldref resourcequotascopebesteffort
resourcequotascopecrossnamespacepodaffinity resourcequotascopenotbesteffort resourcequotascopenotterminating
resourcequotascopeterminating resources resourceversion responded responsible restart restartpolicy restartpolicyrules result
retrying return reuse revision revisionhistorylimit rfc roleref rollback rolled rolling rollout route rpc rules run
runasusername running scalar scale scaling schedule scheduled scheduling schedulinggates schema schemas scope scoped search
seccomp seccompprofile secondary seconds secret secretkeyref secretref secrets section segments selector semantic separated
sequence serializing server server-side serversideapply service serviceaccount serviceaccountname services session set
sethostnameasfqdn shareprocessnamespace short should sidecar signed signer signername simultaneously sinceseconds sincetime
single singlestack size sizelimit skipping sleep slice source spaces spec specific specified specify specifying stack stalled
standard start started starting starttime state statefulset static status still storage strategy stream strict string subdomain
subfield subpath subpathexpr subscript subset succeeded succeededcount succeededindexes succeeding successcriteriamet successful
successpolicy such supplied supply support supported syntax system tab tag taillines taints tandem target targeting targetwwns
tcp template term terminal terminated terminating termination terminationgraceperiodseconds than that the then there these this
three three-way time timed timeout timezone tls to together token toleration tolerations tolerationseconds too total tpl
trailing transitioned true try turn two type typed tz uid unable unauthorized unavailable unbound unclosed undefined under
underscore unexpected unexpectedly unhandled unhealthy uninstalled uninstalling unique unknown unless unmarshal unmarshaling
unmasked unreachable unrecognized unschedulable unset unspecified unstructured unsupported unsuspended unterminated until up
update updated updates updatestrategy updating upgrade upon upper upper-case upstream url urls use used user using utilization
uuid valid validate validating validation value values valuesfrom variable verbs version violates violation visited volume
volumeattributesclass volumeattributesclassname volumedevices volumemode volumemounts volumes wait waiter waiting want warning
was webhook were when which while whitespace whole wildcard will windows with within without won't would wrong wwids x509 yaml
yet you your zero zone
`;

export const knownWords: ReadonlySet<string> = new Set(words.trim().split(/\s+/));
