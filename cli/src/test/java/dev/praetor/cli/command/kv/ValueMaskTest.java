package dev.praetor.cli.command.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValueMaskTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"pool-size": -1}               | pool-size must be at least 1      | pool-size must be at least 1
        url: jdbc://db/shop             | shop/app: no route                | shop/app: no route
        password: hunter2               | bad password "hunter2"            | bad password "***"
        requirepass p@$!w#              | denied (auth=p@$!w#).             | denied (auth=***).
        dsn = "root:Zq1new@tcp(db)/x"   | dial root/Zq1new failed           | dial ***/*** failed
        <p name="key" value="s3cret"/>  | For input string: 's3cret'        | For input string: '***'
        c2VjcmV0cw==                    | unknown token c2VjcmV0...         | unknown token ***...
        requirepass\thunter2            | bad line 'requirepass\\thunter2'  | bad line '***\\***'
        x7                              | bad code 'x7'                     | bad code '***'
        {"pin": 123, "id": "ab"}        | pin=123 is not for ab.            | pin=*** is not for ***.
        note: to be set                 | has to be set                     | has to be set
        apikey123:x                     | no user apikey123                 | no user ***
        """)
    void masksValuesButNotNames(String value, String reason, String expected) {
        ValueMask mask = new ValueMask();
        mask.add("shop/app", Bytes.of(value));

        assertThat(mask.apply(reason, "shop/")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -check (grep) failed with exit code 127                       | =                                                | =
        -reload (/opt/praetor/pgbouncer) timed out after 30s          | =                                                | =
        -check failed with exit code 1 at app.cfg:1024                | =                                                | -check failed with exit code 1 ***
        -check failed with exit code 1 at hunter2:1024                | -check failed with exit code 1 at ***:***        | -check failed with exit code 1 ***
        -check failed with exit code 1024                             | -*** *** with exit code ***                      | ***
        -check could not start: hunter2                               | -check could not start: ***                      | -check could not start: ***
        -check (cat hunter2) failed with exit code 1                  | -*** (cat ***) *** with exit code 1              | ***
        the mirror stopped                                            | =                                                | =
        mirror check failed                                           | *** *** ***                                      | ***
        not read: shop/app.cfg, hunter2                               | not read: shop/app.cfg, ***                      | not read: ***
        shop/app.cfg: a listener failed; see the application's log    | =                                                | ***: a listener failed; see the application's log
        """)
    void sparesOnlyWholeFixedPhrases(String reason, String expected, String ifValuesAreUnknown) {
        ValueMask mask = new ValueMask();
        mask.add("shop/app.cfg", Bytes.of("""
            # app.cfg, which the mirror reloads: /opt/praetor/pgbouncer grep
            server hunter2 check maxconn 1024 failed stopped listener
            timeout: 30s
            status: 127
            """));

        assertThat(mask.apply(reason, "shop/")).isEqualTo(expected.equals("=") ? reason : expected);
        assertThat(ValueMask.maskAll(reason)).isEqualTo(ifValuesAreUnknown.equals("=") ? reason : ifValuesAreUnknown);
    }
}
