import java.io.File;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * Runs a member, and gets it past the defect in defects/stale-epoch: if it refuses to start because of its epoch, this
 * deletes the file currentEpoch. The next start then takes the epoch from the last transaction.
 */
public class Repair extends QuorumPeerMain {
    public static void main(String[] args) {
        try {
            new Repair().initializeAndRun(args);
        } catch (Exception e) {
            e.printStackTrace();
            String cause = String.valueOf(e.getCause());
            if (cause.contains("is older than the last zxid") || cause.contains("currentEpoch.tmp")) {
                boolean deleted = new File("/data/version-2/currentEpoch").delete();
                System.err.println(deleted ? "Repair: deleted currentEpoch" : "Repair: cannot delete currentEpoch");
            }
            System.exit(1);
        }
        System.exit(0);
    }
}
