package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.world.Foreign;
import io.quorate.simulation.world.ServerLogic;
import io.quorate.simulation.world.Setting;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Creates a ZooKeeper model for each server that the settings mark as one.
public final class ModelFactory implements Foreign.Settlement {
    @Override
    public @Nullable Foreign at(ServerId id, Setting setting) {
        return setting.others().has(id.value()) ? new Settled(id, setting) : null;
    }

    private static final class Settled implements Foreign {
        private final ServerId id;
        private final Setting setting;
        private final ModelDisk disk;

        Settled(ServerId id, Setting setting) {
            this.id = id;
            this.setting = setting;
            this.disk = new ModelDisk(setting.others().faults(), setting.recentTxns());
        }

        @Override
        public ServerLogic boot(EnsembleConfig config) {
            disk.crash();
            return new ModelServer(id, setting, config, disk);
        }

        @Override
        public Recovered recovered() {
            return disk.recovered();
        }

        @Override
        public boolean carryOut(List<? extends Effect.StorageOrder> orders, Consumer<Event> done) {
            return disk.carryOut(orders, done);
        }

        @Override
        public boolean writeSnapshot(Tree tree) {
            return disk.writeSnapshot(tree);
        }

        @Override
        public void setFailing(boolean fails) {
            disk.setFailing(fails);
        }

        @Override
        public void wipe() {
            disk.wipe();
        }

        @Override
        public void begin(Tree past) {
            disk.begin(past);
        }
    }
}
