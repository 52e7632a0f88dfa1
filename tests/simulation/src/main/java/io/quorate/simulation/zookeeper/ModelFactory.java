package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.ForeignServer;
import io.quorate.simulation.world.ServerLogic;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Creates a ZooKeeper model for each server that the settings mark as one.
public final class ModelFactory implements ForeignServer.Factory {
    @Override
    public @Nullable ForeignServer at(ServerId id, EnsembleSettings setting) {
        return setting.others().has(id.value()) ? new Model(id, setting) : null;
    }

    private static final class Model implements ForeignServer {
        private final ServerId id;
        private final EnsembleSettings setting;
        private final ModelDisk disk;

        Model(ServerId id, EnsembleSettings setting) {
            this.id = id;
            this.setting = setting;
            this.disk = new ModelDisk(setting.others().bugs(), setting.recentTxns());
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
        public boolean execute(List<? extends Effect.StorageCommand> orders, Consumer<Event> done) {
            return disk.execute(orders, done);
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
        public void setInitialState(Tree past) {
            disk.begin(past);
        }
    }
}
