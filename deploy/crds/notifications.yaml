# Made by `npm run generate` from the schemas that the program uses. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: notifications.signalman.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: signalman.dev
  names:
    kind: Notification
    listKind: NotificationList
    plural: notifications
    singular: notification
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: Defines which events of the GitRepos in its namespace are sent to which destinations.
          required:
            - spec
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                suspend:
                  description: true mutes the whole Notification. Default false.
                  type: boolean
                timing:
                  description: The durations that decide when a rollout counts as deployed or failed.
                  type: object
                  properties:
                    settle:
                      description: How long everything must stay ready before a success is reported. Default 15s.
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('10m'))"
                          message: expected 0s to 10m
                    errorGrace:
                      description: How long an error on a cluster may last before it counts as a failure. Fleet recovers from many errors by itself.
                        Values below 10s count as 10s. Default 3m, and 10s for errors that no retry fixes, such as an invalid
                        manifest.
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                          message: expected 0s to 168h
                    notReadyDeadline:
                      description: How long a bundle may stay not ready, or a rollout make no progress, before it counts as a failure. Default 10m.
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('1s') && it <= duration('168h'))"
                          message: expected 1s to 168h
                    maxHold:
                      description: How long a webhook message waits if the git host cannot be asked which commit is newer. Default 10m.
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                          message: expected 0s to 168h
                maxOffline:
                  description: 'How many offline clusters an outcome may leave out: a number, or a percentage such as "10%" (rounded down). Never
                    all, and never one that failed. Default 0.'
                  pattern: ^[0-9]{1,2}%$
                  minimum: 0
                  x-kubernetes-int-or-string: true
                targetsFrom:
                  description: The name of a Notification of this namespace, or of a ClusterNotification, whose targets this one has too, with their
                    match, timing, maxOffline and modified. An entry of targets changes the one of the same name.
                  type: string
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  minLength: 1
                  maxLength: 253
                modified:
                  description: "How to treat live resources that differ from the commit: report a failure after errorGrace, or ignore fields that
                    differ. Default failure."
                  type: string
                  enum:
                    - failure
                    - ignore
                overrides:
                  description: "The name of the ClusterNotification, or of a Notification of this namespace, that this one overrides for the
                    GitRepos that it selects. Default: the ClusterNotification of the same name."
                  type: string
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  minLength: 1
                  maxLength: 253
                gitRepos:
                  description: "The GitRepos to report. Default: all in the Notification's namespace."
                  type: object
                  properties:
                    names:
                      description: Patterns; one of them must match the GitRepo's name.
                      type: array
                      minItems: 1
                      maxItems: 50
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        pattern: ^[-a-z0-9.*?]+$
                        minLength: 1
                        maxLength: 253
                    selector:
                      description: A standard Kubernetes label selector for the GitRepos. All its conditions must match.
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that the GitRepos must have, with these values.
                          type: object
                          maxProperties: 20
                          x-kubernetes-validations:
                            - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                              message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                          additionalProperties:
                            type: string
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                            maxLength: 63
                        matchExpressions:
                          description: Conditions on labels; all must match.
                          type: array
                          maxItems: 20
                          items:
                            type: object
                            required:
                              - key
                              - operator
                            x-kubernetes-validations:
                              - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                  0"
                                message: In and NotIn need at least one value; Exists and DoesNotExist take none
                                fieldPath: .values
                            properties:
                              key:
                                description: Key of the label.
                                type: string
                                pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                  label is absent.
                                type: string
                                enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                              values:
                                description: The values for In and NotIn.
                                type: array
                                maxItems: 50
                                items:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                helmOps:
                  description: "The HelmOps to report, only to webhooks and the history. {} selects all in the Notification's namespace. Default:
                    none."
                  type: object
                  properties:
                    names:
                      description: Patterns; one of them must match the HelmOp's name.
                      type: array
                      minItems: 1
                      maxItems: 50
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        pattern: ^[-a-z0-9.*?]+$
                        minLength: 1
                        maxLength: 253
                    selector:
                      description: A standard Kubernetes label selector for the HelmOps. All its conditions must match.
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that the HelmOps must have, with these values.
                          type: object
                          maxProperties: 20
                          x-kubernetes-validations:
                            - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                              message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                          additionalProperties:
                            type: string
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                            maxLength: 63
                        matchExpressions:
                          description: Conditions on labels; all must match.
                          type: array
                          maxItems: 20
                          items:
                            type: object
                            required:
                              - key
                              - operator
                            x-kubernetes-validations:
                              - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                  0"
                                message: In and NotIn need at least one value; Exists and DoesNotExist take none
                                fieldPath: .values
                            properties:
                              key:
                                description: Key of the label.
                                type: string
                                pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                  label is absent.
                                type: string
                                enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                              values:
                                description: The values for In and NotIn.
                                type: array
                                maxItems: 50
                                items:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                destinations:
                  description: "The destinations that receive messages: 1 to 20. Optional in an override, or if a target has some."
                  type: array
                  minItems: 1
                  maxItems: 20
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  items:
                    type: object
                    required:
                      - name
                    x-kubernetes-validations:
                      - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() < 2"
                        message: only one of github, gitea, gitlab, webhook, history may be set; make one destination for each
                      - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() > 0 ||
                          has(self.events) || has(self.on) || has(self.__true__) || has(self.when) || has(self.unchanged) ||
                          has(self.untargeted) || has(self.order) || has(self.suspend)"
                        message: a destination needs github, gitea, gitlab, webhook, history, or a field that overrides an inherited destination
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.events) || self.events.all(it, it in
                          ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                        fieldPath: .events
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.on) || self.on.all(it, it in ['GitRepoDeploying',
                          'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                        fieldPath: .on
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.__true__) || self.__true__.all(it, it in
                          ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                      - rule: "[has(self.events), has(self.on), has(self.__true__)].filter(it, it).size() < 2"
                        message: events and its former name, on, are both set. Keep events
                      - rule: "!has(self.history) || !has(self.events) && !has(self.when) && !has(self.unchanged) && !has(self.order)"
                        message: a history gets every event in order, so it takes none of events, when, unchanged, order
                    properties:
                      name:
                        description: The destination's name, unique in the Notification. Its streams are stored under this name.
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                      events:
                        description: "The events to send. Default for a git host: GitRepoDeploying (except for repositoryDispatch), GitRepoReady,
                          GitRepoFailed, GitRepoRolledBack, and for a comment GitRepoWaiting. Default for a webhook: those of its
                          preset, or else GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded."
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                      when:
                        description: A CEL expression over the event's data. The event is sent only if it is true. Otherwise the event is treated as if it
                          were not in `events`.
                        type: string
                        minLength: 1
                        maxLength: 1024
                      unchanged:
                        description: skip leaves out the GitRepos and stages that a commit does not change. A new failure, its end and a rollback are
                          still sent. Default report; for a deployment, skip.
                        type: string
                        enum:
                          - report
                          - skip
                      untargeted:
                        description: "The event for apps that Fleet uninstalls because a cluster's labels or groups changed: AppRemoved (removal), or
                          AppFailed (failure), which pages. Default removal."
                        type: string
                        enum:
                          - removal
                          - failure
                      order:
                        description: latest sends the newest state once the receiver is reachable; every sends each message, in order. Default latest.
                        type: string
                        enum:
                          - latest
                          - every
                      suspend:
                        description: true mutes this destination. Default false.
                        type: boolean
                      github:
                        description: Reports to the GitRepo's own repository on GitHub. Exactly one of commitStatus, checkRun, pullRequestComment,
                          deployment, repositoryDispatch.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.checkRun), has(self.pullRequestComment), has(self.deployment),
                              has(self.repositoryDispatch)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch is needed
                        properties:
                          commitStatus:
                            description: A commit status on the commit that is deployed.
                            type: object
                            properties:
                              context:
                                description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by target.name
                                  in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                  default text). Commits that a later commit replaced keep the default text."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                  succeeds when all of them are deployed. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                  it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves out
                                  GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                  long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                  time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              pullRequestHeads:
                                description: Also put the final status on the head commits of the pull requests that came in with the commit. Default true.
                                type: boolean
                              targetUrl:
                                description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                  percent-encoded. Default: the board, or else the pull request or the commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                          checkRun:
                            description: A check run on the commit that is deployed, with a page about its clusters and errors. Needs a GitHub App.
                            type: object
                            properties:
                              scope:
                                description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                  it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves out
                                  GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              detailsUrl:
                                description: "The URL of the check's Details link: http or https. The part after the host may be a template. Default: the check's
                                  own page on GitHub."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                          pullRequestComment:
                            description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                            type: object
                            properties:
                              body:
                                description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                  are escaped. Default: the verdict, the errors and a table of the rows."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                  mentions its author. An edit notifies nobody. That comment is edited when the failure ends.
                                  Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                type: boolean
                              sources:
                                description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                  acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that a
                                  bundle deploys. Default: none."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          deployment:
                            description: A GitHub deployment for each rollout, with statuses that follow its progress. It merges nothing and waits for no
                              checks.
                            type: object
                            properties:
                              environment:
                                description: "The environment's name; may be a template. Default: fleet/<namespace>/<gitrepo>, followed by target.name in
                                  brackets. Deployments with the same name share one environment on GitHub."
                                type: string
                                minLength: 1
                                maxLength: 255
                              environmentUrl:
                                description: "The URL of the View deployment link: http or https. May be a template; inserted values are percent-encoded. Default:
                                  no link."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*|([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]|\{\{[-A-Za-z0-9._
                                  ]+\}\})*\{\{[-A-Za-z0-9._
                                  ]+\}\}[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*\.[A-Za-z0-9][-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*)([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: self.matches('^https?://[^/?#]*\\{\\{') || (isURL(self) && url(self).getHostname() != '')
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                              logUrl:
                                description: "The URL of the deployment's log: http or https. The part after the host may be a template. Default: no link."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                              production:
                                description: "Whether this is a production environment. Default: GitHub assumes true only for the environment named production."
                                type: boolean
                              transient:
                                description: Whether the environment is temporary, like a preview. Default false.
                                type: boolean
                          repositoryDispatch:
                            description: Starts GitHub Actions workflows of the repository; `github.event.client_payload` is the event.
                            type: object
                            properties:
                              eventType:
                                description: The event type that a workflow lists in `on.repository_dispatch.types`. Default fleet.
                                type: string
                                pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                                minLength: 1
                                maxLength: 100
                          auth:
                            description: Credentials to use instead of Signalman's own GitHub App or token. Exactly one of tokenSecretRef and appSecretRef.
                            type: object
                            x-kubernetes-validations:
                              - rule: has(self.tokenSecretRef) != has(self.appSecretRef)
                                message: exactly one of tokenSecretRef and appSecretRef is needed
                            properties:
                              tokenSecretRef:
                                description: A GitHub token.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              appSecretRef:
                                description: "Another GitHub App: a Secret with the keys appId and privateKey (PEM)."
                                type: object
                                required:
                                  - name
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: The API URL of a GitHub other than Signalman's own, like https://github.example.com/api/v3 for a GHES. Needs auth.
                              Only GitRepos with a repository on that GitHub are reported to it.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: not a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL may not have a user name or password in it; use auth
                          sshHost:
                            description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: The private CA to trust for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: The CA certificates (PEM) to trust, in place of the system's.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      gitea:
                        description: Reports to the GitRepo's own repository on Gitea. Exactly one of commitStatus, pullRequestComment.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.pullRequestComment)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, pullRequestComment is needed
                        properties:
                          commitStatus:
                            description: A commit status on the commit that is deployed.
                            type: object
                            properties:
                              context:
                                description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by target.name
                                  in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                  default text). Commits that a later commit replaced keep the default text."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                  succeeds when all of them are deployed. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                  it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves out
                                  GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                  long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                  time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              pullRequestHeads:
                                description: Also put the final status on the head commits of the pull requests that came in with the commit. Default true.
                                type: boolean
                              targetUrl:
                                description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                  percent-encoded. Default: the board, or else the pull request or the commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                          pullRequestComment:
                            description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                            type: object
                            properties:
                              body:
                                description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                  are escaped. Default: the verdict, the errors and a table of the rows."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                  mentions its author. An edit notifies nobody. That comment is edited when the failure ends.
                                  Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                type: boolean
                              sources:
                                description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                  acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that a
                                  bundle deploys. Default: none."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          auth:
                            description: The credentials. Required.
                            type: object
                            required:
                              - tokenSecretRef
                            properties:
                              tokenSecretRef:
                                description: A token with the scopes write:repository, write:issue and read:user. Its user needs write access to the repository.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: The address of the Gitea, like https://gitea.example.com, with or without /api/v1. Required. Only repositories on
                              that host are reported to it.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: not a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL may not have a user name or password in it; use auth
                          sshHost:
                            description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: The private CA to trust for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: The CA certificates (PEM) to trust, in place of the system's.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      gitlab:
                        description: Reports to the GitRepo's own repository on GitLab. Exactly one of commitStatus, pullRequestComment, deployment.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.pullRequestComment), has(self.deployment)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, pullRequestComment, deployment is needed
                        properties:
                          commitStatus:
                            description: A commit status. It is a job in the commit's pipeline, so a failed rollout fails that pipeline.
                            type: object
                            properties:
                              context:
                                description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by target.name
                                  in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                  default text). Commits that a later commit replaced keep the default text."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                  succeeds when all of them are deployed. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                  it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves out
                                  GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default gitRepo.
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                  long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                  time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              targetUrl:
                                description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                  percent-encoded. Default: the board, or else the pull request or the commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: not a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL may not have a user name or password in it
                          pullRequestComment:
                            description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                            type: object
                            properties:
                              body:
                                description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                  are escaped. Default: the verdict, the errors and a table of the rows."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                  mentions its author. An edit notifies nobody. That comment is edited when the failure ends.
                                  Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                type: boolean
                              sources:
                                description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                  acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that a
                                  bundle deploys. Default: none."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          deployment:
                            description: A deployment for each rollout, in an environment for each GitRepo and stage. It touches no pipeline.
                            type: object
                            properties:
                              environment:
                                description: "The environment's name. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  <namespace>.<gitrepo>, followed by a dot and target.name. SIGNALMAN_NAME, if set, is added as a
                                  prefix."
                                type: string
                                pattern: ^([-A-Za-z0-9_./ ]|\{\{[^{}]*\}\})+$
                                minLength: 1
                                maxLength: 255
                          auth:
                            description: The credentials. Required.
                            type: object
                            required:
                              - tokenSecretRef
                            properties:
                              tokenSecretRef:
                                description: A token with the scope api. On a protected branch its role must be allowed to merge or push, usually Maintainer.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: The address of the GitLab, like https://gitlab.com, with or without /api/v4. Required. Only repositories on that host
                              are reported to it.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: not a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL may not have a user name or password in it; use auth
                          sshHost:
                            description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: The private CA to trust for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: The CA certificates (PEM) to trust, in place of the system's.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      webhook:
                        description: An HTTP request to any receiver.
                        type: object
                        x-kubernetes-validations:
                          - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                            message: GET and HEAD send no body
                            fieldPath: .body
                          - rule: "!has(self.url) || !has(self.urlSecretRef)"
                            message: url and urlSecretRef are both set
                            fieldPath: .urlSecretRef
                          - rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')"
                            message: http:// does not use tls
                            fieldPath: .tls
                          - rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() !=
                              self.auth.header.name.lowerAscii())"
                            message: auth.header sends this header too
                            fieldPath: .headers
                          - rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType)
                              && self.contentType.startsWith('text/plain')))"
                            message: auth.body needs a JSON or form body
                            fieldPath: .auth.body
                          - rule: "!has(self.format) || self.format == 'template' || !has(self.body)"
                            message: body is used only with format template
                            fieldPath: .body
                          - rule: "!has(self.format) || self.format == 'template' || !has(self.contentType)"
                            message: contentType is used only with format template
                            fieldPath: .contentType
                          - rule: has(self.remember) == has(self.followUp)
                            message: remember and followUp need each other
                            fieldPath: .remember
                          - rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                            message: GET and HEAD make nothing to follow up
                            fieldPath: .remember
                          - rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))"
                            message: perCommit needs format template, and no followUp
                            fieldPath: .perCommit
                        properties:
                          preset:
                            description: The receiver's service. It supplies the body, the events and what else that service needs. `when` narrows it, and
                              other written fields win.
                            type: string
                            enum:
                              - slack
                              - slack-api
                              - slack-one-message
                              - teams
                              - mattermost
                              - mattermost-one-message
                              - discord
                              - discord-one-message
                              - issue
                              - pagerduty
                          channel:
                            description: The channel in which a preset's bot posts. It is a template, and the other templates read its result as `channel`.
                            type: string
                            minLength: 1
                            maxLength: 256
                          url:
                            description: "The receiver's URL: http or https. The part after the host may be a template; inserted values are percent-encoded."
                            type: string
                            pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: not a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL may not have a user name or password in it; use auth
                          urlSecretRef:
                            description: The receiver's URL from a Secret, instead of url. It cannot be a template.
                            type: object
                            required:
                              - name
                              - key
                            properties:
                              name:
                                description: Name of the Secret.
                                type: string
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                minLength: 1
                                maxLength: 253
                              key:
                                description: Key in the Secret.
                                type: string
                                pattern: ^[-._a-zA-Z0-9]+$
                                minLength: 1
                                maxLength: 253
                          query:
                            description: 'Parameters to set in the URL, also in one from a Secret, like wait: "true". Its other parameters stay. They are no
                              templates. Default: none.'
                            type: object
                            maxProperties: 10
                            additionalProperties:
                              type: string
                              pattern: ^[A-Za-z0-9_.~-]+$
                              minLength: 1
                              maxLength: 100
                          method:
                            description: The request's method. Default POST. GET and HEAD send no body.
                            type: string
                            enum:
                              - POST
                              - PUT
                              - PATCH
                              - DELETE
                              - GET
                              - HEAD
                              - OPTIONS
                          headers:
                            description: Extra request headers. Values may be templates. For a secret, use auth.
                            type: object
                            maxProperties: 20
                            x-kubernetes-validations:
                              - rule: self.all(name, name.size() <= 100 && name.matches(r"^[-A-Za-z0-9!#$%&'*+.^_`|~]+$"))
                                message: a header name may contain only letters, digits and -
                              - rule: self.all(name,
                                  !name.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive|proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|upgrade|content-type|authorization|cookie)$)'))
                                message: this header is set by Signalman or its HTTP client; use contentType and auth
                            additionalProperties:
                              type: string
                              pattern: ^([!-~]([ -~]*[!-~])?)?$
                              maxLength: 256
                          format:
                            description: event sends the documented JSON of the event, cloudevents the same as a CloudEvent (1.0, structured), template sends
                              body. Default event.
                            type: string
                            enum:
                              - event
                              - cloudevents
                              - template
                          contentType:
                            description: The body's content type for format template. Inserted values are escaped for this type, and a JSON body is checked
                              before it is sent. text/plain is sent as text/plain; charset=utf-8, and both spellings are accepted.
                              Default application/json.
                            type: string
                            enum:
                              - application/json
                              - application/x-www-form-urlencoded
                              - text/plain
                              - text/plain; charset=utf-8
                          body:
                            description: "The request's body for format template: a Handlebars template over the event's data."
                            type: string
                            minLength: 1
                            maxLength: 32768
                          auth:
                            description: The request's authentication. Exactly one of bearer, basic, header and body.
                            type: object
                            x-kubernetes-validations:
                              - rule: "[has(self.bearer), has(self.basic), has(self.header), has(self.body)].filter(it, it).size() == 1"
                                message: exactly one of bearer, basic, header and body is needed
                            properties:
                              bearer:
                                description: "Authorization: Bearer, with a token from a Secret."
                                type: object
                                required:
                                  - secretRef
                                properties:
                                  secretRef:
                                    description: The token.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              basic:
                                description: "Authorization: Basic, with a user name and password from a Secret."
                                type: object
                                required:
                                  - usernameSecretRef
                                  - passwordSecretRef
                                properties:
                                  usernameSecretRef:
                                    description: The user name.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                                  passwordSecretRef:
                                    description: The password.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              header:
                                description: A header whose value comes from a Secret.
                                type: object
                                required:
                                  - name
                                  - secretRef
                                properties:
                                  name:
                                    description: Name of the header, such as X-Api-Key, or Authorization for a custom scheme.
                                    type: string
                                    pattern: ^[-A-Za-z0-9!#$%&'*+.^_`|~]+$
                                    minLength: 1
                                    maxLength: 100
                                    x-kubernetes-validations:
                                      - rule: "!self.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive\
                                          |proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|u\
                                          pgrade|content-type)$)')"
                                        message: this header is set by Signalman or its HTTP client
                                  secretRef:
                                    description: The header's whole value.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              body:
                                description: A field whose value comes from a Secret. It is added at the top level of a JSON or form body.
                                type: object
                                required:
                                  - secretRef
                                properties:
                                  field:
                                    description: Name of the field, such as routing_key. Leave it out of the template. Required, unless the preset supplies it.
                                    type: string
                                    pattern: ^[-_a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 64
                                  secretRef:
                                    description: The field's value.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                          signing:
                            description: Signs requests according to Standard Webhooks 1.0, in the header webhook-signature.
                            type: object
                            required:
                              - secretRef
                            properties:
                              secretRef:
                                description: "The secret: whsec_ and the base64 of 24 to 64 random bytes."
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              previousSecretRef:
                                description: The previous secret, during a rotation. Requests are then signed with both secrets.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          tls:
                            description: The private CA to trust for the receiver, and the client certificate.
                            type: object
                            x-kubernetes-validations:
                              - rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                                message: caSecretRef or clientCertSecretRef is needed
                            properties:
                              caSecretRef:
                                description: The CA certificates (PEM) to trust, in place of the system's.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              clientCertSecretRef:
                                description: A Secret of type kubernetes.io/tls with the client certificate (tls.crt) and its key (tls.key).
                                type: object
                                required:
                                  - name
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                          deliveredWhen:
                            description: "A CEL expression over `answer`, the body of the receiver's response as JSON or else as text. A message counts as
                              delivered if the status is 2xx and the expression is true. Default: 2xx is enough."
                            type: string
                            minLength: 1
                            maxLength: 1024
                          remember:
                            description: "Values to keep from the answer to the first request, by name: CEL expressions over `answer`, each giving a string or
                              a whole number. followUp reads them as remembered.NAME."
                            type: object
                            maxProperties: 5
                            x-kubernetes-validations:
                              - rule: size(self) > 0 && self.all(name, name.size() <= 32 && name.matches('^[a-z][a-zA-Z0-9]*$'))
                                message: at least one value is needed, each with a name of letters and digits that begins with a small letter
                            additionalProperties:
                              type: string
                              minLength: 1
                              maxLength: 1024
                          followUp:
                            description: "The requests for later messages, which continue what the first request made: an edit, a reply. Needs remember."
                            type: object
                            required:
                              - requests
                            properties:
                              per:
                                description: "commit: later messages of the same commit follow up. failure: only a failure makes the first request, and all
                                  messages until its end follow up. Default commit."
                                type: string
                                enum:
                                  - commit
                                  - failure
                              lostWhen:
                                description: "A CEL expression over `status` and `answer` of a refused follow-up. If it is true, the first request is sent again.
                                  Default: status in [301, 404, 410]."
                                type: string
                                minLength: 1
                                maxLength: 1024
                              requests:
                                description: Sent in this order, to the webhook's host and with its headers and credentials. If one fails, all are repeated.
                                type: array
                                minItems: 1
                                maxItems: 3
                                items:
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                      message: GET and HEAD send no body
                                      fieldPath: .body
                                  properties:
                                    when:
                                      description: "A CEL expression over the event's data. The request is sent only if it is true. Default: always."
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                    method:
                                      description: "The request's method. Default: the webhook's."
                                      type: string
                                      enum:
                                        - POST
                                        - PUT
                                        - PATCH
                                        - DELETE
                                        - GET
                                        - HEAD
                                        - OPTIONS
                                    path:
                                      description: "A template. With a leading / it replaces the path and query of the webhook's URL; without, it is appended to that
                                        path. Default: the webhook's URL."
                                      type: string
                                      pattern: ^([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})+$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: "!self.matches('^([a-zA-Z]+:)?//')"
                                          message: a follow-up goes to the webhook's host; write only the path
                                    body:
                                      description: "A template of the webhook's contentType. Default: the body that the first request would have for this message."
                                      type: string
                                      minLength: 1
                                      maxLength: 32768
                          mentions:
                            description: "Maps a login on the git host, in upper or lower case, to that person's id in the chat, like ada: U0123456789.
                              Templates read the authors of a message's pull requests and pushed commits as mentions. Default:
                              none."
                            type: object
                            maxProperties: 500
                            additionalProperties:
                              type: string
                              pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                              minLength: 1
                              maxLength: 128
                          mentionGroup:
                            description: "The group that each failure mentions, such as whoever is on call: the id of a Slack user group or a Discord role, or
                              the name of a Mattermost group. Templates read it as mentionGroup. Default: none."
                            type: string
                            pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                            minLength: 1
                            maxLength: 128
                          perCommit:
                            description: true sends one request for each commit whose status changes, also a replaced or rolled-back one. Templates read that
                              commit as `commit`, and body reads status.state and status.description. Default false.
                            type: boolean
                          timeout:
                            description: How long one request may take. Default 10s.
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('1s') && it <= duration('30s'))"
                                message: expected 1s to 30s
                      history:
                        description: Keeps what each GitRepo runs on each stage, and its last rollouts, in a RolloutHistory. It has no fields, and takes
                          none of events, when, unchanged and order.
                        type: object
                      "on":
                        description: The former name of events. Write events.
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                      "true":
                        description: The former name of events. Write events.
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                targets:
                  description: "Stages: groups of clusters that are reported separately. GitRepoReady for a target means that all its clusters are
                    ready. Clusters that match no target form the unnamed target."
                  type: array
                  minItems: 1
                  maxItems: 20
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  items:
                    type: object
                    required:
                      - name
                    properties:
                      name:
                        description: The target's name, unique in the Notification. Default status contexts end with it, and the target's streams are
                          stored under it.
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                      suspend:
                        description: true mutes the target. Default false.
                        type: boolean
                      timing:
                        description: The durations that decide when a rollout counts as deployed or failed.
                        type: object
                        properties:
                          settle:
                            description: How long everything must stay ready before a success is reported. Default 15s.
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('10m'))"
                                message: expected 0s to 10m
                          errorGrace:
                            description: How long an error on a cluster may last before it counts as a failure. Fleet recovers from many errors by itself.
                              Values below 10s count as 10s. Default 3m, and 10s for errors that no retry fixes, such as an
                              invalid manifest.
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                                message: expected 0s to 168h
                          notReadyDeadline:
                            description: How long a bundle may stay not ready, or a rollout make no progress, before it counts as a failure. Default 10m.
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('1s') && it <= duration('168h'))"
                                message: expected 1s to 168h
                          maxHold:
                            description: How long a webhook message waits if the git host cannot be asked which commit is newer. Default 10m.
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                                message: expected 0s to 168h
                      maxOffline:
                        description: Overrides spec.maxOffline for this target.
                        pattern: ^[0-9]{1,2}%$
                        minimum: 0
                        x-kubernetes-int-or-string: true
                      modified:
                        description: Overrides spec.modified for this target.
                        type: string
                        enum:
                          - failure
                          - ignore
                      match:
                        description: Selects the target's clusters. Every field that is set must match. A cluster belongs to the first target that matches
                          it.
                        type: object
                        x-kubernetes-validations:
                          - rule: has(self.clusterName) || has(self.clusterGroup) || has(self.clusterSelector)
                            message: at least one of clusterName, clusterGroup and clusterSelector is needed
                        properties:
                          clusterName:
                            description: The Cluster's metadata.name, or its display name in Rancher.
                            type: string
                            pattern: ^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                            minLength: 1
                            maxLength: 63
                          clusterGroup:
                            description: The name of a ClusterGroup that contains the Cluster, in the Cluster's namespace.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          clusterSelector:
                            description: A standard Kubernetes label selector for the Clusters. All its conditions must match.
                            type: object
                            properties:
                              matchLabels:
                                description: Labels that the Clusters must have, with these values.
                                type: object
                                maxProperties: 20
                                x-kubernetes-validations:
                                  - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                    message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                                additionalProperties:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                              matchExpressions:
                                description: Conditions on labels; all must match.
                                type: array
                                maxItems: 20
                                items:
                                  type: object
                                  required:
                                    - key
                                    - operator
                                  x-kubernetes-validations:
                                    - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                        0"
                                      message: In and NotIn need at least one value; Exists and DoesNotExist take none
                                      fieldPath: .values
                                  properties:
                                    key:
                                      description: Key of the label.
                                      type: string
                                      pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                      minLength: 1
                                      maxLength: 317
                                    operator:
                                      description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                        label is absent.
                                      type: string
                                      enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                    values:
                                      description: The values for In and NotIn.
                                      type: array
                                      maxItems: 50
                                      items:
                                        type: string
                                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                        maxLength: 63
                      destinations:
                        description: Overrides for this target. An entry changes the destination of the same name, field by field. An entry with a new
                          name adds a destination for this target only.
                        type: array
                        minItems: 1
                        maxItems: 20
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        items:
                          type: object
                          required:
                            - name
                          x-kubernetes-validations:
                            - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() < 2"
                              message: only one of github, gitea, gitlab, webhook, history may be set; make one destination for each
                            - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() > 0 ||
                                has(self.events) || has(self.on) || has(self.__true__) || has(self.when) || has(self.unchanged) ||
                                has(self.untargeted) || has(self.order) || has(self.suspend)"
                              message: a destination needs github, gitea, gitlab, webhook, history, or a field that overrides an inherited destination
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.events) || self.events.all(it, it in
                                ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                              fieldPath: .events
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.on) || self.on.all(it, it in ['GitRepoDeploying',
                                'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                              fieldPath: .on
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.__true__) || self.__true__.all(it, it in
                                ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                            - rule: "[has(self.events), has(self.on), has(self.__true__)].filter(it, it).size() < 2"
                              message: events and its former name, on, are both set. Keep events
                            - rule: "!has(self.history) || !has(self.events) && !has(self.when) && !has(self.unchanged) && !has(self.order)"
                              message: a history gets every event in order, so it takes none of events, when, unchanged, order
                          properties:
                            name:
                              description: The destination's name, unique in the Notification. Its streams are stored under this name.
                              type: string
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                            events:
                              description: "The events to send. Default for a git host: GitRepoDeploying (except for repositoryDispatch), GitRepoReady,
                                GitRepoFailed, GitRepoRolledBack, and for a comment GitRepoWaiting. Default for a webhook: those
                                of its preset, or else GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded."
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
                            when:
                              description: A CEL expression over the event's data. The event is sent only if it is true. Otherwise the event is treated as if it
                                were not in `events`.
                              type: string
                              minLength: 1
                              maxLength: 1024
                            unchanged:
                              description: skip leaves out the GitRepos and stages that a commit does not change. A new failure, its end and a rollback are
                                still sent. Default report; for a deployment, skip.
                              type: string
                              enum:
                                - report
                                - skip
                            untargeted:
                              description: "The event for apps that Fleet uninstalls because a cluster's labels or groups changed: AppRemoved (removal), or
                                AppFailed (failure), which pages. Default removal."
                              type: string
                              enum:
                                - removal
                                - failure
                            order:
                              description: latest sends the newest state once the receiver is reachable; every sends each message, in order. Default latest.
                              type: string
                              enum:
                                - latest
                                - every
                            suspend:
                              description: true mutes this destination. Default false.
                              type: boolean
                            github:
                              description: Reports to the GitRepo's own repository on GitHub. Exactly one of commitStatus, checkRun, pullRequestComment,
                                deployment, repositoryDispatch.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.checkRun), has(self.pullRequestComment), has(self.deployment),
                                    has(self.repositoryDispatch)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch is needed
                              properties:
                                commitStatus:
                                  description: A commit status on the commit that is deployed.
                                  type: object
                                  properties:
                                    context:
                                      description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by
                                        target.name in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                        default text). Commits that a later commit replaced keep the default text."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                        succeeds when all of them are deployed. Default gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                        it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves
                                        out GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default
                                        gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                        long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                        time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    pullRequestHeads:
                                      description: Also put the final status on the head commits of the pull requests that came in with the commit. Default true.
                                      type: boolean
                                    targetUrl:
                                      description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                        percent-encoded. Default: the board, or else the pull request or the commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                checkRun:
                                  description: A check run on the commit that is deployed, with a page about its clusters and errors. Needs a GitHub App.
                                  type: object
                                  properties:
                                    scope:
                                      description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                        it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves
                                        out GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default
                                        gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    detailsUrl:
                                      description: "The URL of the check's Details link: http or https. The part after the host may be a template. Default: the check's
                                        own page on GitHub."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                pullRequestComment:
                                  description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                        are escaped. Default: the verdict, the errors and a table of the rows."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                        mentions its author. An edit notifies nobody. That comment is edited when the failure
                                        ends. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                        acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that
                                        a bundle deploys. Default: none."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                deployment:
                                  description: A GitHub deployment for each rollout, with statuses that follow its progress. It merges nothing and waits for no
                                    checks.
                                  type: object
                                  properties:
                                    environment:
                                      description: "The environment's name; may be a template. Default: fleet/<namespace>/<gitrepo>, followed by target.name in
                                        brackets. Deployments with the same name share one environment on GitHub."
                                      type: string
                                      minLength: 1
                                      maxLength: 255
                                    environmentUrl:
                                      description: "The URL of the View deployment link: http or https. May be a template; inserted values are percent-encoded. Default:
                                        no link."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*|([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]|\{\{[-A-Za-z0-9._
                                        ]+\}\})*\{\{[-A-Za-z0-9._
                                        ]+\}\}[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*\.[A-Za-z0-9][-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*)([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: self.matches('^https?://[^/?#]*\\{\\{') || (isURL(self) && url(self).getHostname() != '')
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                    logUrl:
                                      description: "The URL of the deployment's log: http or https. The part after the host may be a template. Default: no link."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                    production:
                                      description: "Whether this is a production environment. Default: GitHub assumes true only for the environment named production."
                                      type: boolean
                                    transient:
                                      description: Whether the environment is temporary, like a preview. Default false.
                                      type: boolean
                                repositoryDispatch:
                                  description: Starts GitHub Actions workflows of the repository; `github.event.client_payload` is the event.
                                  type: object
                                  properties:
                                    eventType:
                                      description: The event type that a workflow lists in `on.repository_dispatch.types`. Default fleet.
                                      type: string
                                      pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                                      minLength: 1
                                      maxLength: 100
                                auth:
                                  description: Credentials to use instead of Signalman's own GitHub App or token. Exactly one of tokenSecretRef and appSecretRef.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: has(self.tokenSecretRef) != has(self.appSecretRef)
                                      message: exactly one of tokenSecretRef and appSecretRef is needed
                                  properties:
                                    tokenSecretRef:
                                      description: A GitHub token.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    appSecretRef:
                                      description: "Another GitHub App: a Secret with the keys appId and privateKey (PEM)."
                                      type: object
                                      required:
                                        - name
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: The API URL of a GitHub other than Signalman's own, like https://github.example.com/api/v3 for a GHES. Needs auth.
                                    Only GitRepos with a repository on that GitHub are reported to it.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: not a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL may not have a user name or password in it; use auth
                                sshHost:
                                  description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: The private CA to trust for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: The CA certificates (PEM) to trust, in place of the system's.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            gitea:
                              description: Reports to the GitRepo's own repository on Gitea. Exactly one of commitStatus, pullRequestComment.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.pullRequestComment)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, pullRequestComment is needed
                              properties:
                                commitStatus:
                                  description: A commit status on the commit that is deployed.
                                  type: object
                                  properties:
                                    context:
                                      description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by
                                        target.name in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                        default text). Commits that a later commit replaced keep the default text."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                        succeeds when all of them are deployed. Default gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                        it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves
                                        out GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default
                                        gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                        long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                        time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    pullRequestHeads:
                                      description: Also put the final status on the head commits of the pull requests that came in with the commit. Default true.
                                      type: boolean
                                    targetUrl:
                                      description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                        percent-encoded. Default: the board, or else the pull request or the commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                pullRequestComment:
                                  description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                        are escaped. Default: the verdict, the errors and a table of the rows."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                        mentions its author. An edit notifies nobody. That comment is edited when the failure
                                        ends. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                        acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that
                                        a bundle deploys. Default: none."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                auth:
                                  description: The credentials. Required.
                                  type: object
                                  required:
                                    - tokenSecretRef
                                  properties:
                                    tokenSecretRef:
                                      description: A token with the scopes write:repository, write:issue and read:user. Its user needs write access to the repository.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: The address of the Gitea, like https://gitea.example.com, with or without /api/v1. Required. Only repositories on
                                    that host are reported to it.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: not a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL may not have a user name or password in it; use auth
                                sshHost:
                                  description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: The private CA to trust for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: The CA certificates (PEM) to trust, in place of the system's.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            gitlab:
                              description: Reports to the GitRepo's own repository on GitLab. Exactly one of commitStatus, pullRequestComment, deployment.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.pullRequestComment), has(self.deployment)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, pullRequestComment, deployment is needed
                              properties:
                                commitStatus:
                                  description: A commit status. It is a job in the commit's pipeline, so a failed rollout fails that pipeline.
                                  type: object
                                  properties:
                                    context:
                                      description: "The name of the status. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        fleet/<namespace>/<gitrepo>, or fleet/<namespace>@<branch> for a group, followed by
                                        target.name in brackets. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: "The text of the status: a template, cut to 140 characters. It can also use status.state and status.description (the
                                        default text). Commits that a later commit replaced keep the default text."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: repository makes one status for all GitRepos of the namespace that follow the same branch of the repository. It
                                        succeeds when all of them are deployed. Default gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives
                                        it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves
                                        out GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default
                                        gitRepo.
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: "The soak time, which makes the status a gate: it succeeds once the commit has run healthy on every cluster for this
                                        long, such as 30m or 3d. Its default name is gate/<namespace>/<gitrepo>."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "For a gate: resources that are not ready for less than this, as when an autoscaler adds a Pod, only pause the soak
                                        time. Errors and crash loops get no grace. Default 0s: they restart it at once."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    targetUrl:
                                      description: "The URL that the status links to: http or https. The part after the host may be a template; inserted values are
                                        percent-encoded. Default: the board, or else the pull request or the commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: not a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL may not have a user name or password in it
                                pullRequestComment:
                                  description: One comment on each pull request that a rollout brings in. The comment is edited as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values
                                        are escaped. Default: the verdict, the errors and a table of the rows."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that
                                        mentions its author. An edit notifies nobody. That comment is edited when the failure
                                        ends. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart:
                                        acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that
                                        a bundle deploys. Default: none."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                deployment:
                                  description: A deployment for each rollout, in an environment for each GitRepo and stage. It touches no pipeline.
                                  type: object
                                  properties:
                                    environment:
                                      description: "The environment's name. May be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        <namespace>.<gitrepo>, followed by a dot and target.name. SIGNALMAN_NAME, if set, is added
                                        as a prefix."
                                      type: string
                                      pattern: ^([-A-Za-z0-9_./ ]|\{\{[^{}]*\}\})+$
                                      minLength: 1
                                      maxLength: 255
                                auth:
                                  description: The credentials. Required.
                                  type: object
                                  required:
                                    - tokenSecretRef
                                  properties:
                                    tokenSecretRef:
                                      description: A token with the scope api. On a protected branch its role must be allowed to merge or push, usually Maintainer.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: The address of the GitLab, like https://gitlab.com, with or without /api/v4. Required. Only repositories on that host
                                    are reported to it.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: not a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL may not have a user name or password in it; use auth
                                sshHost:
                                  description: The host in the GitRepos' SSH addresses, if it is not the host of apiUrl.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: The private CA to trust for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: The CA certificates (PEM) to trust, in place of the system's.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            webhook:
                              description: An HTTP request to any receiver.
                              type: object
                              x-kubernetes-validations:
                                - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                  message: GET and HEAD send no body
                                  fieldPath: .body
                                - rule: "!has(self.url) || !has(self.urlSecretRef)"
                                  message: url and urlSecretRef are both set
                                  fieldPath: .urlSecretRef
                                - rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')"
                                  message: http:// does not use tls
                                  fieldPath: .tls
                                - rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() !=
                                    self.auth.header.name.lowerAscii())"
                                  message: auth.header sends this header too
                                  fieldPath: .headers
                                - rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType)
                                    && self.contentType.startsWith('text/plain')))"
                                  message: auth.body needs a JSON or form body
                                  fieldPath: .auth.body
                                - rule: "!has(self.format) || self.format == 'template' || !has(self.body)"
                                  message: body is used only with format template
                                  fieldPath: .body
                                - rule: "!has(self.format) || self.format == 'template' || !has(self.contentType)"
                                  message: contentType is used only with format template
                                  fieldPath: .contentType
                                - rule: has(self.remember) == has(self.followUp)
                                  message: remember and followUp need each other
                                  fieldPath: .remember
                                - rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                  message: GET and HEAD make nothing to follow up
                                  fieldPath: .remember
                                - rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))"
                                  message: perCommit needs format template, and no followUp
                                  fieldPath: .perCommit
                              properties:
                                preset:
                                  description: The receiver's service. It supplies the body, the events and what else that service needs. `when` narrows it, and
                                    other written fields win.
                                  type: string
                                  enum:
                                    - slack
                                    - slack-api
                                    - slack-one-message
                                    - teams
                                    - mattermost
                                    - mattermost-one-message
                                    - discord
                                    - discord-one-message
                                    - issue
                                    - pagerduty
                                channel:
                                  description: The channel in which a preset's bot posts. It is a template, and the other templates read its result as `channel`.
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                url:
                                  description: "The receiver's URL: http or https. The part after the host may be a template; inserted values are percent-encoded."
                                  type: string
                                  pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: not a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL may not have a user name or password in it; use auth
                                urlSecretRef:
                                  description: The receiver's URL from a Secret, instead of url. It cannot be a template.
                                  type: object
                                  required:
                                    - name
                                    - key
                                  properties:
                                    name:
                                      description: Name of the Secret.
                                      type: string
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      minLength: 1
                                      maxLength: 253
                                    key:
                                      description: Key in the Secret.
                                      type: string
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      minLength: 1
                                      maxLength: 253
                                query:
                                  description: 'Parameters to set in the URL, also in one from a Secret, like wait: "true". Its other parameters stay. They are no
                                    templates. Default: none.'
                                  type: object
                                  maxProperties: 10
                                  additionalProperties:
                                    type: string
                                    pattern: ^[A-Za-z0-9_.~-]+$
                                    minLength: 1
                                    maxLength: 100
                                method:
                                  description: The request's method. Default POST. GET and HEAD send no body.
                                  type: string
                                  enum:
                                    - POST
                                    - PUT
                                    - PATCH
                                    - DELETE
                                    - GET
                                    - HEAD
                                    - OPTIONS
                                headers:
                                  description: Extra request headers. Values may be templates. For a secret, use auth.
                                  type: object
                                  maxProperties: 20
                                  x-kubernetes-validations:
                                    - rule: self.all(name, name.size() <= 100 && name.matches(r"^[-A-Za-z0-9!#$%&'*+.^_`|~]+$"))
                                      message: a header name may contain only letters, digits and -
                                    - rule: self.all(name,
                                        !name.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive|proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|upgrade|content-type|authorization|cookie)$)'))
                                      message: this header is set by Signalman or its HTTP client; use contentType and auth
                                  additionalProperties:
                                    type: string
                                    pattern: ^([!-~]([ -~]*[!-~])?)?$
                                    maxLength: 256
                                format:
                                  description: event sends the documented JSON of the event, cloudevents the same as a CloudEvent (1.0, structured), template sends
                                    body. Default event.
                                  type: string
                                  enum:
                                    - event
                                    - cloudevents
                                    - template
                                contentType:
                                  description: The body's content type for format template. Inserted values are escaped for this type, and a JSON body is checked
                                    before it is sent. text/plain is sent as text/plain; charset=utf-8, and both spellings are
                                    accepted. Default application/json.
                                  type: string
                                  enum:
                                    - application/json
                                    - application/x-www-form-urlencoded
                                    - text/plain
                                    - text/plain; charset=utf-8
                                body:
                                  description: "The request's body for format template: a Handlebars template over the event's data."
                                  type: string
                                  minLength: 1
                                  maxLength: 32768
                                auth:
                                  description: The request's authentication. Exactly one of bearer, basic, header and body.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: "[has(self.bearer), has(self.basic), has(self.header), has(self.body)].filter(it, it).size() == 1"
                                      message: exactly one of bearer, basic, header and body is needed
                                  properties:
                                    bearer:
                                      description: "Authorization: Bearer, with a token from a Secret."
                                      type: object
                                      required:
                                        - secretRef
                                      properties:
                                        secretRef:
                                          description: The token.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    basic:
                                      description: "Authorization: Basic, with a user name and password from a Secret."
                                      type: object
                                      required:
                                        - usernameSecretRef
                                        - passwordSecretRef
                                      properties:
                                        usernameSecretRef:
                                          description: The user name.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                        passwordSecretRef:
                                          description: The password.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    header:
                                      description: A header whose value comes from a Secret.
                                      type: object
                                      required:
                                        - name
                                        - secretRef
                                      properties:
                                        name:
                                          description: Name of the header, such as X-Api-Key, or Authorization for a custom scheme.
                                          type: string
                                          pattern: ^[-A-Za-z0-9!#$%&'*+.^_`|~]+$
                                          minLength: 1
                                          maxLength: 100
                                          x-kubernetes-validations:
                                            - rule: "!self.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive\
                                                |proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-enco\
                                                ding|upgrade|content-type)$)')"
                                              message: this header is set by Signalman or its HTTP client
                                        secretRef:
                                          description: The header's whole value.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    body:
                                      description: A field whose value comes from a Secret. It is added at the top level of a JSON or form body.
                                      type: object
                                      required:
                                        - secretRef
                                      properties:
                                        field:
                                          description: Name of the field, such as routing_key. Leave it out of the template. Required, unless the preset supplies it.
                                          type: string
                                          pattern: ^[-_a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 64
                                        secretRef:
                                          description: The field's value.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                signing:
                                  description: Signs requests according to Standard Webhooks 1.0, in the header webhook-signature.
                                  type: object
                                  required:
                                    - secretRef
                                  properties:
                                    secretRef:
                                      description: "The secret: whsec_ and the base64 of 24 to 64 random bytes."
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    previousSecretRef:
                                      description: The previous secret, during a rotation. Requests are then signed with both secrets.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                tls:
                                  description: The private CA to trust for the receiver, and the client certificate.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                                      message: caSecretRef or clientCertSecretRef is needed
                                  properties:
                                    caSecretRef:
                                      description: The CA certificates (PEM) to trust, in place of the system's.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    clientCertSecretRef:
                                      description: A Secret of type kubernetes.io/tls with the client certificate (tls.crt) and its key (tls.key).
                                      type: object
                                      required:
                                        - name
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                deliveredWhen:
                                  description: "A CEL expression over `answer`, the body of the receiver's response as JSON or else as text. A message counts as
                                    delivered if the status is 2xx and the expression is true. Default: 2xx is enough."
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                remember:
                                  description: "Values to keep from the answer to the first request, by name: CEL expressions over `answer`, each giving a string or
                                    a whole number. followUp reads them as remembered.NAME."
                                  type: object
                                  maxProperties: 5
                                  x-kubernetes-validations:
                                    - rule: size(self) > 0 && self.all(name, name.size() <= 32 && name.matches('^[a-z][a-zA-Z0-9]*$'))
                                      message: at least one value is needed, each with a name of letters and digits that begins with a small letter
                                  additionalProperties:
                                    type: string
                                    minLength: 1
                                    maxLength: 1024
                                followUp:
                                  description: "The requests for later messages, which continue what the first request made: an edit, a reply. Needs remember."
                                  type: object
                                  required:
                                    - requests
                                  properties:
                                    per:
                                      description: "commit: later messages of the same commit follow up. failure: only a failure makes the first request, and all
                                        messages until its end follow up. Default commit."
                                      type: string
                                      enum:
                                        - commit
                                        - failure
                                    lostWhen:
                                      description: "A CEL expression over `status` and `answer` of a refused follow-up. If it is true, the first request is sent again.
                                        Default: status in [301, 404, 410]."
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                    requests:
                                      description: Sent in this order, to the webhook's host and with its headers and credentials. If one fails, all are repeated.
                                      type: array
                                      minItems: 1
                                      maxItems: 3
                                      items:
                                        type: object
                                        x-kubernetes-validations:
                                          - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                            message: GET and HEAD send no body
                                            fieldPath: .body
                                        properties:
                                          when:
                                            description: "A CEL expression over the event's data. The request is sent only if it is true. Default: always."
                                            type: string
                                            minLength: 1
                                            maxLength: 1024
                                          method:
                                            description: "The request's method. Default: the webhook's."
                                            type: string
                                            enum:
                                              - POST
                                              - PUT
                                              - PATCH
                                              - DELETE
                                              - GET
                                              - HEAD
                                              - OPTIONS
                                          path:
                                            description: "A template. With a leading / it replaces the path and query of the webhook's URL; without, it is appended to that
                                              path. Default: the webhook's URL."
                                            type: string
                                            pattern: ^([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})+$
                                            minLength: 1
                                            maxLength: 2048
                                            x-kubernetes-validations:
                                              - rule: "!self.matches('^([a-zA-Z]+:)?//')"
                                                message: a follow-up goes to the webhook's host; write only the path
                                          body:
                                            description: "A template of the webhook's contentType. Default: the body that the first request would have for this message."
                                            type: string
                                            minLength: 1
                                            maxLength: 32768
                                mentions:
                                  description: "Maps a login on the git host, in upper or lower case, to that person's id in the chat, like ada: U0123456789.
                                    Templates read the authors of a message's pull requests and pushed commits as mentions.
                                    Default: none."
                                  type: object
                                  maxProperties: 500
                                  additionalProperties:
                                    type: string
                                    pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                                    minLength: 1
                                    maxLength: 128
                                mentionGroup:
                                  description: "The group that each failure mentions, such as whoever is on call: the id of a Slack user group or a Discord role, or
                                    the name of a Mattermost group. Templates read it as mentionGroup. Default: none."
                                  type: string
                                  pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                                  minLength: 1
                                  maxLength: 128
                                perCommit:
                                  description: true sends one request for each commit whose status changes, also a replaced or rolled-back one. Templates read that
                                    commit as `commit`, and body reads status.state and status.description. Default false.
                                  type: boolean
                                timeout:
                                  description: How long one request may take. Default 10s.
                                  type: string
                                  pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                  minLength: 1
                                  maxLength: 20
                                  x-kubernetes-validations:
                                    - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                        duration(self)].all(it, it >= duration('1s') && it <= duration('30s'))"
                                      message: expected 1s to 30s
                            history:
                              description: Keeps what each GitRepo runs on each stage, and its last rollouts, in a RolloutHistory. It has no fields, and takes
                                none of events, when, unchanged and order.
                              type: object
                            "on":
                              description: The former name of events. Write events.
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
                            "true":
                              description: The former name of events. Write events.
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
            status:
              description: Written by Signalman.
              type: object
              properties:
                observedGeneration:
                  description: The generation of the spec that this status describes.
                  type: integer
                  minimum: -9007199254740991
                  maximum: 9007199254740991
                conditions:
                  description: Ready and Delivering.
                  type: array
                  maxItems: 100
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                  items:
                    type: object
                    required:
                      - type
                      - status
                      - reason
                      - message
                      - lastTransitionTime
                    properties:
                      type:
                        description: "Ready: the Notification can be used. Delivering: its messages arrive."
                        type: string
                        maxLength: 316
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                      reason:
                        description: "One word: Valid, or the code of the first problem (docs/reference/troubleshooting.md)."
                        type: string
                        maxLength: 1024
                      message:
                        description: What is wrong, what is allowed, and what to do.
                        type: string
                        maxLength: 32768
                      lastTransitionTime:
                        description: When status last changed.
                        type: string
                        format: date-time
                      observedGeneration:
                        description: The generation of the spec that this condition describes.
                        type: integer
                        minimum: -9007199254740991
                        maximum: 9007199254740991
                streams:
                  description: The number of streams, and their state.
                  type: object
                  required:
                    - total
                    - pending
                    - failing
                  properties:
                    total:
                      description: "The number of streams: one for each destination, target and GitRepo."
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                    pending:
                      description: Streams with messages still to send.
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                    failing:
                      description: Streams that cannot send their messages.
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                lastSentTime:
                  description: When the last message was sent, RFC 3339; absent if none was sent.
                  type: string
                lastError:
                  description: The error of one failing stream; "" if no stream fails.
                  type: string
                  maxLength: 32768
                lastValid:
                  description: The last valid spec. It stays in effect while the current spec is invalid.
                  type: object
                  required:
                    - uid
                    - generation
                    - spec
                  properties:
                    uid:
                      description: The uid of the object that the spec belongs to.
                      type: string
                    generation:
                      description: The generation of that spec.
                      type: integer
                      minimum: -9007199254740991
                      maximum: 9007199254740991
                    spec:
                      description: The spec as JSON; "" if it is larger than 256 KiB.
                      type: string
                shards:
                  description: If GitRepos are sharded, the status of each shard by name ("" for the default shard). The other fields cover all
                    shards.
                  type: object
                  additionalProperties:
                    type: object
                    required:
                      - streams
                      - lastSentTime
                      - lastError
                      - reason
                      - message
                    properties:
                      streams:
                        description: The shard's stream counts.
                        type: object
                        required:
                          - total
                          - pending
                          - failing
                        properties:
                          total:
                            description: "The number of streams: one for each destination, target and GitRepo."
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                          pending:
                            description: Streams with messages still to send.
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                          failing:
                            description: Streams that cannot send their messages.
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                      lastSentTime:
                        description: When the shard last sent a message, RFC 3339; "" if it sent none.
                        type: string
                      lastError:
                        description: The error of one failing stream; "" if no stream fails.
                        type: string
                        maxLength: 32768
                      reason:
                        description: A code for why messages do not arrive; "" if all arrive.
                        type: string
                        maxLength: 1024
                      message:
                        description: The reason as a sentence.
                        type: string
                        maxLength: 32768
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Delivering
          type: string
          jsonPath: .status.conditions[?(@.type=="Delivering")].status
        - name: Cause
          type: string
          jsonPath: .status.conditions[?(@.type=="Delivering")].reason
        - name: Streams
          type: integer
          jsonPath: .status.streams.total
        - name: Pending
          type: integer
          jsonPath: .status.streams.pending
        - name: Failing
          type: integer
          jsonPath: .status.streams.failing
          priority: 1
        - name: Last sent
          type: date
          jsonPath: .status.lastSentTime
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
