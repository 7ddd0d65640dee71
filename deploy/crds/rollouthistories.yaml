# Made by `npm run generate` from the schemas that the program uses. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: rollouthistories.signalman.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: signalman.dev
  names:
    kind: RolloutHistory
    listKind: RolloutHistoryList
    plural: rollouthistories
    singular: rollouthistory
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: The current deployment and recent rollouts of one GitRepo on one target. Only Signalman writes it.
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
              description: Times are milliseconds since 1970.
              type: object
              required:
                - gitRepo
                - target
                - targetIndex
                - repo
                - branch
                - summary
                - knownSinceMs
                - current
                - last
                - rollouts
              properties:
                gitRepo:
                  description: The GitRepo's name.
                  type: string
                target:
                  description: The target; "" for the unnamed one.
                  type: string
                targetIndex:
                  description: The target's place in its Notification, from 0.
                  type: number
                repo:
                  description: spec.repo of the GitRepo, without credentials.
                  type: string
                branch:
                  description: The branch that the GitRepo follows, or the revision that it is pinned to.
                  type: string
                isPinned:
                  description: Set if branch is a revision.
                  type: boolean
                  enum:
                    - true
                labels:
                  description: The GitRepo's labels signalman.dev/app, signalman.dev/stage and signalman.dev/stage-order.
                  type: object
                  properties:
                    app:
                      type: string
                    stage:
                      type: string
                    order:
                      type: number
                app:
                  description: What the GitRepo is called as one app, and the stage that its label or name says.
                  type: object
                  required:
                    - name
                  properties:
                    name:
                      type: string
                    stage:
                      type: string
                clusters:
                  description: The target's clusters. key is NAMESPACE/NAME if that differs. One that is behind did not run the current commit well.
                  type: array
                  items:
                    type: object
                    required:
                      - name
                    properties:
                      name:
                        type: string
                      key:
                        type: string
                      isBehind:
                        type: boolean
                        enum:
                          - true
                paths:
                  description: The first folders that the GitRepo reads. Absent for the whole repository.
                  type: array
                  items:
                    type: string
                summary:
                  description: The columns of kubectl get.
                  type: object
                  required:
                    - runs
                    - state
                    - clusters
                    - since
                    - cause
                  properties:
                    runs:
                      type: string
                    state:
                      type: string
                    clusters:
                      type: string
                    since:
                      type: string
                    cause:
                      type: string
                knownSinceMs:
                  description: Nothing is known of the time before this.
                  type: number
                  minimum: 0
                  maximum: 8640000000000000
                current:
                  description: Fleet's current commit, even if it changed nothing.
                  type: object
                  required:
                    - commit
                    - title
                    - state
                    - sinceMs
                    - clusters
                    - cause
                  properties:
                    commit:
                      type: string
                    title:
                      type: string
                    state:
                      type: string
                      enum:
                        - deploying
                        - waiting
                        - deployed
                        - failed
                        - degraded
                        - removed
                        - unknown
                    sinceMs:
                      type: number
                      minimum: 0
                      maximum: 8640000000000000
                    clusters:
                      type: object
                      required:
                        - total
                        - ready
                        - failed
                        - offline
                      properties:
                        total:
                          type: number
                        ready:
                          type: number
                        failed:
                          type: number
                        offline:
                          type: number
                    cause:
                      type: string
                    causeFields:
                      description: "The end of cause: the words of Fleet or of the Pods, and the clusters in brackets."
                      type: object
                      required:
                        - error
                        - places
                      properties:
                        error:
                          type: string
                        places:
                          type: string
                    versions:
                      description: The pinned tag, the charts' versions and the images' tags, as far as they are certain.
                      type: array
                      items:
                        type: object
                        required:
                          - kind
                          - name
                          - version
                        properties:
                          kind:
                            type: string
                            enum:
                              - pin
                              - chart
                              - image
                          name:
                            type: string
                          version:
                            type: string
                          isSetInValues:
                            type: boolean
                            enum:
                              - true
                          isMoved:
                            type: boolean
                            enum:
                              - true
                    lastChange:
                      description: The newest pull request or push that changed the target.
                      type: object
                      required:
                        - commit
                        - title
                        - author
                        - url
                      properties:
                        number:
                          type: number
                        commit:
                          type: string
                        title:
                          type: string
                        author:
                          type: string
                        url:
                          type: string
                    groups:
                      description: Set if the clusters differ in their versions. The last group has all clusters that no other names.
                      type: array
                      items:
                        type: object
                        required:
                          - versions
                        properties:
                          versions:
                            type: array
                            items:
                              type: object
                              required:
                                - kind
                                - name
                                - version
                              properties:
                                kind:
                                  type: string
                                  enum:
                                    - pin
                                    - chart
                                    - image
                                name:
                                  type: string
                                version:
                                  type: string
                                isSetInValues:
                                  type: boolean
                                  enum:
                                    - true
                                isMoved:
                                  type: boolean
                                  enum:
                                    - true
                          clusters:
                            type: array
                            items:
                              type: string
                running:
                  description: The last commit that ran on every cluster.
                  type: object
                  required:
                    - commit
                    - title
                    - sinceMs
                  properties:
                    commit:
                      type: string
                    title:
                      type: string
                    sinceMs:
                      type: number
                      minimum: 0
                      maximum: 8640000000000000
                    versions:
                      description: The pinned tag, the charts' versions and the images' tags, as far as they are certain.
                      type: array
                      items:
                        type: object
                        required:
                          - kind
                          - name
                          - version
                        properties:
                          kind:
                            type: string
                            enum:
                              - pin
                              - chart
                              - image
                          name:
                            type: string
                          version:
                            type: string
                          isSetInValues:
                            type: boolean
                            enum:
                              - true
                          isMoved:
                            type: boolean
                            enum:
                              - true
                    lastChange:
                      description: The newest pull request or push that changed the target.
                      type: object
                      required:
                        - commit
                        - title
                        - author
                        - url
                      properties:
                        number:
                          type: number
                        commit:
                          type: string
                        title:
                          type: string
                        author:
                          type: string
                        url:
                          type: string
                    groups:
                      description: Set if the clusters differ in their versions. The last group has all clusters that no other names.
                      type: array
                      items:
                        type: object
                        required:
                          - versions
                        properties:
                          versions:
                            type: array
                            items:
                              type: object
                              required:
                                - kind
                                - name
                                - version
                              properties:
                                kind:
                                  type: string
                                  enum:
                                    - pin
                                    - chart
                                    - image
                                name:
                                  type: string
                                version:
                                  type: string
                                isSetInValues:
                                  type: boolean
                                  enum:
                                    - true
                                isMoved:
                                  type: boolean
                                  enum:
                                    - true
                          clusters:
                            type: array
                            items:
                              type: string
                blocked:
                  description: "Set while Fleet cannot apply commits: the apps that it cannot read, and the oldest changes that wait."
                  type: object
                  required:
                    - sinceMs
                    - cause
                    - apps
                    - waiting
                    - waitingCount
                  properties:
                    sinceMs:
                      type: number
                      minimum: 0
                      maximum: 8640000000000000
                    cause:
                      type: string
                    apps:
                      type: array
                      items:
                        type: string
                    waiting:
                      type: array
                      items:
                        type: object
                        required:
                          - commit
                          - title
                          - author
                          - url
                        properties:
                          number:
                            type: number
                          commit:
                            type: string
                          title:
                            type: string
                          author:
                            type: string
                          url:
                            type: string
                    waitingCount:
                      type: number
                settleMs:
                  description: The target's settle time in milliseconds, if it is longer than the default.
                  type: number
                gate:
                  description: The time of the target's gate.
                  type: object
                  required:
                    - commit
                    - state
                    - healthyForMs
                  properties:
                    commit:
                      type: string
                    state:
                      type: string
                      enum:
                        - pending
                        - passed
                        - failed
                    healthyForMs:
                      type: number
                    healthySinceMs:
                      type: number
                    opensAtMs:
                      type: number
                deletedMs:
                  description: When the GitRepo was deleted, or the target lost its last cluster.
                  type: number
                  minimum: 0
                  maximum: 8640000000000000
                unkeptMs:
                  description: Set if no Notification keeps the history any more. current and running are then out of date.
                  type: number
                  minimum: 0
                  maximum: 8640000000000000
                last:
                  description: The last message that changed the history.
                  type: object
                  required:
                    - writer
                    - sequence
                    - createdMs
                  properties:
                    writer:
                      type: string
                    sequence:
                      type: number
                    createdMs:
                      type: number
                      minimum: 0
                      maximum: 8640000000000000
                stamp:
                  description: Hashes of what the clusters are to run. They show other content under the same commit.
                  type: string
                hasOwnValues:
                  description: Set if Helm values from git differ between clusters, and so may hide a version.
                  type: boolean
                  enum:
                    - true
                bundle:
                  description: The GitRepo's only bundle.
                  type: object
                  required:
                    - name
                    - shortName
                  properties:
                    name:
                      type: string
                    shortName:
                      type: string
                    releaseName:
                      type: string
                    releaseNamespace:
                      type: string
                    isConfiguration:
                      description: Set if the bundle has only CRDs and configuration.
                      type: boolean
                      enum:
                        - true
                    app:
                      description: What its app is called. It has a stage only if that is not the GitRepo's.
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          type: string
                        stage:
                          type: string
                bundleCount:
                  description: Set if the GitRepo has several bundles.
                  type: number
                bundles:
                  description: The history of each of them, compressed. Absent if they are too many.
                  type: string
                rollouts:
                  description: The rollouts, compressed. signalman history prints them, also as JSON.
                  type: string
      additionalPrinterColumns:
        - name: GitRepo
          type: string
          jsonPath: .spec.gitRepo
        - name: Target
          type: string
          jsonPath: .spec.target
        - name: Runs
          type: string
          jsonPath: .spec.summary.runs
        - name: State
          type: string
          jsonPath: .spec.summary.state
        - name: Ready
          type: string
          jsonPath: .spec.summary.clusters
        - name: Since
          type: date
          jsonPath: .spec.summary.since
        - name: Title
          type: string
          jsonPath: .spec.current.title
          priority: 1
        - name: Cause
          type: string
          jsonPath: .spec.summary.cause
          priority: 1
