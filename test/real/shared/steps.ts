import { catchUp, cutAgent } from './absent.js'
import { applyAddons, applyCreate, applyDead, applyMarks, applyPrune, applyServer } from './apply.js'
import { authorities, chain } from './authorities.js'
import {
  changedAddress,
  cordoned,
  crashingApi,
  expiredCertificates,
  fullDisk,
  fullTmp,
  lostQuorum,
  oldInventory,
  spaceAlarm,
  stoppedRuntime,
} from './broken.js'
import { badController, goodController, killedController, newBadController } from './controllers.js'
import { bareCluster, rebuild, rejoinPool, rejoinServers, resetNodes, scaledPool } from './daily-uses.js'
import { damagedMember, deadApi } from './dead-api.js'
import { dns, dnsKept } from './dns.js'
import {
  earlierAgent,
  earlierBackup,
  earlierCreate,
  earlierKept,
  earlierServer,
  earlierSetting,
  earlierShrink,
} from './earlier.js'
import { faults } from './faults.js'
import { reinstalled, renamed, volumes } from './in-use.js'
import { groups, person } from './person.js'
import { badFlags, badValues } from './rollback.js'
import { copiedBackup, expiringCertificate, forcedReboot, tunnel } from './unattended.js'
import { lostWorkload } from './workloads.js'
import { zones } from './zones.js'

/** The steps shared by the k3s and kubeadm tests. */
export const sharedSteps = {
  ...{ bareCluster, scaledPool, resetNodes, rejoinPool, rejoinServers, rebuild },
  authorities,
  chain,
  person,
  groups,
  tunnel,
  expiringCertificate,
  forcedReboot,
  copiedBackup,
  faults,
  dns,
  dnsKept,
  zones,
  volumes,
  renamed,
  reinstalled,
  lostWorkload,
  badFlags,
  badValues,
  ...{ newBadController, badController, killedController, goodController },
  deadApi,
  damagedMember,
  fullDisk,
  fullTmp,
  cordoned,
  oldInventory,
  stoppedRuntime,
  lostQuorum,
  crashingApi,
  spaceAlarm,
  expiredCertificates,
  changedAddress,
  applyCreate,
  applyMarks,
  applyAddons,
  applyPrune,
  applyServer,
  applyDead,
  cutAgent,
  catchUp,
  earlierCreate,
  earlierKept,
  earlierBackup,
  earlierSetting,
  earlierShrink,
  earlierServer,
  earlierAgent,
}
