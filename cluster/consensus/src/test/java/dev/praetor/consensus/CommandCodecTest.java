package dev.praetor.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.system.SystemStateModule;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

    @Test
    void roundTripsEveryCommandType() {
        List<Command> commands = Commands.oneOfEachType("");
        assertThat(commands).extracting(Command::type).containsExactlyInAnyOrder(MessageType.values());
        for (Command command : commands) {
            byte[] encoded = CommandCodec.encode(command);
            assertThat(encoded[0] & 0x7f).isEqualTo(command.type().number());
            assertThat(encoded[0] < 0)
                    .as("the first release may pass over it")
                    .isEqualTo(command.type() == MessageType.SYSTEM_METADATA
                            || command.type() == MessageType.FEDERATION_STATE
                            || command.type() == SystemStateModule.CHECKPOINT);
            assertThat(CommandCodec.decode(StateModules.SCHEMA, encoded)).isEqualTo(command);
        }
    }

    @Test
    void omitsOnlyTheCallersToken() {
        List<Command> without = Commands.oneOfEachType("");
        List<Command> with = Commands.oneOfEachType("the-token");
        for (int i = 0; i < with.size(); i++) {
            byte[] encoded = CommandCodec.encode(with.get(i));
            assertThat(new String(encoded, StandardCharsets.ISO_8859_1)).doesNotContain("the-token");
            assertThat(encoded).isEqualTo(CommandCodec.encode(without.get(i)));
        }
    }

    @Test
    void skipsIgnorableUnknownTypesAndRejectsOthers() {
        assertThat(CommandCodec.decode(StateModules.SCHEMA, new byte[] {(byte) (128 | 100), (byte) 0x80}))
                .isNull();
        assertThat(CommandCodec.decode(StateModules.SCHEMA, CommandCodec.noOp()))
                .isNull();
        assertThatThrownBy(() -> CommandCodec.decode(StateModules.SCHEMA, new byte[] {100, (byte) 0x80}))
                .isInstanceOf(UnknownCommandException.class)
                .hasMessage("the Raft log contains a command of unknown type 100, written by a newer version");
    }

    @Test
    void corruptEntriesThrowOnlyExpectedExceptions() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        List<Command> commands = Commands.oneOfEachType("");
        for (int round = 0; round < 20_000; round++) {
            byte[] entry = CommandCodec.encode(commands.get(random.nextInt(commands.size())));
            byte[] damaged = Arrays.copyOf(entry, random.nextInt(entry.length + 1));
            for (int flips = random.nextInt(4); flips > 0 && damaged.length > 0; flips--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                CommandCodec.decode(StateModules.SCHEMA, damaged);
            } catch (MsgpackException | UnknownCommandException expected) {
                assertThat(expected).as("seed %d", seed).hasMessageMatching("(?s).+");
            }
        }
    }
}
