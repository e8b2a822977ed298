import { describeCheck } from './operations/check.js'
import { useCluster } from './operations/cluster.js'
import { describeKubeconfig } from './operations/kubeconfig.js'
import { describeLostDisk } from './operations/lost-disk.js'
import { describeRestore } from './operations/restore.js'
import { describeStatus } from './operations/status.js'

const cluster = useCluster()

describeStatus(cluster)
describeKubeconfig(cluster)
describeCheck(cluster)
describeRestore(cluster)
describeLostDisk(cluster)
