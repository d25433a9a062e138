package com.example;

import io.micronaut.context.annotation.ConfigurationProperties;

/** The current values of the keys under {@code config/orders/greeting}. */
@ConfigurationProperties("greeting")
public class Greeting {

    private String text = "no greeting is configured";

    public String getText() {
        return text;
    }

    public void setText(String text) {
        this.text = text;
    }
}
