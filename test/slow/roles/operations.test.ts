import { useCluster } from '../../lab/roles/operations/cluster.js'
import { describeRestore } from '../../lab/roles/operations/restore.js'
import { describeCertificates } from './operations/certificates.js'
import { describeElsewhere } from './operations/elsewhere.js'
import { describePower } from './operations/power.js'
import { describeReset } from './operations/reset.js'
import { describeSecrets } from './operations/secrets.js'
import { describeSingle } from './operations/single.js'
import { describeSnapshots } from './operations/snapshots.js'

const cluster = useCluster((lab) => lab.install('server-2', 'iptables'))

describeSecrets(cluster)
describeCertificates(cluster)
describePower(cluster)
describeRestore(cluster)
describeSnapshots(cluster)
describeReset(cluster)
describeSingle(cluster)
describeElsewhere(cluster)
