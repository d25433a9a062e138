package dev.praetor.interop.golden;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a CLI command against an agent and captures its exit code, standard output and standard error. */
final class CommandStep {

    private final Agents agents;
    private final Commands commands;
    private final Masks masks;

    CommandStep(Agents agents, Commands commands, Masks masks) {
        this.agents = agents;
        this.commands = commands;
        this.masks = masks;
    }

    Map<String, @Nullable Object> run(Map<String, @Nullable Object> step) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>();
        environment.put("CONSUL_HTTP_ADDR", "127.0.0.1:" + agents.of(step).port("http"));
        if (step.get("env") instanceof Map<?, ?> variables) {
            variables.forEach((name, value) -> environment.put((String) name, (String) value));
        }
        Commands.Result result =
                commands.run(HttpStep.strings(step.get("cli")), environment, (String) step.getOrDefault("stdin", ""));
        String output = HelpShape.of(result.output());
        String error = HelpShape.of(result.error());
        output = masks.commandOutput(output);
        error = masks.commandOutput(error);
        for (String pattern : HttpStep.strings(step.get("mask"))) {
            output = output.replaceAll(pattern, Masks.MASKED);
            error = error.replaceAll(pattern, Masks.MASKED);
        }
        output = output.replaceAll("<index> +", "<index> ");
        if (step.get("sort") != null) {
            output = Arrays.stream(output.split("\n", -1)).sorted().collect(Collectors.joining("\n"));
        }
        Map<String, @Nullable Object> actual = new LinkedHashMap<>();
        actual.put("exit", BigDecimal.valueOf(result.status()).stripTrailingZeros());
        actual.put("stdout", output);
        actual.put("stderr", error);
        return actual;
    }
}
