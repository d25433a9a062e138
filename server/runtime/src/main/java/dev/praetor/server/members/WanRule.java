package dev.praetor.server.members;

import dev.praetor.gossip.AdmissionRule;
import dev.praetor.gossip.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Admission rule for the WAN pool: only servers may join (wire-gossip.md section 10). */
public record WanRule() implements AdmissionRule {

    @Override
    public @Nullable String reject(List<Member> members) {
        for (Member member : members) {
            if (ServerMember.of(member) == null) {
                return "Member '" + member.name() + "' is not a server";
            }
        }
        return null;
    }
}
